// Leads a clicker through a plan for a class, from each step's end to the next step.
//
// A step is the start page's stories, a lesson, or a slide in the view for teachers. The tab keeps the plan, because
// the steps are on different pages. `src/site/pages/start_page/teachers.rs` writes the plans.

import { currentRoute, lessonOf } from "./site.js";
import { fillScreen, present } from "./stage.js";
import { siteStorage } from "./storage.js";

/**
 * @typedef {object} Plan
 * @property {number} index Which of the page's plans it is.
 * @property {string[]} routes Where each step begins, or where the class has left it.
 * @property {number} step
 * @property {boolean} isOpening Whether the step's page has yet to present it.
 */

const KEY = "lockscope.class-plan";
const [STORIES, SLIDE] = ["#/", "#/teachers"];
const CLICKS = new Map([["PageDown", 1], ["ArrowRight", 1], ["PageUp", -1], ["ArrowLeft", -1]]);

/** @returns {Plan | null} */
function chosenPlan() {
  try {
    return JSON.parse(siteStorage("session").getItem(KEY) ?? "null");
  } catch {
    return null;
  }
}

/** @param {Plan | null} plan */
function keep(plan) {
  try {
    siteStorage("session").setItem(KEY, JSON.stringify(plan));
  } catch {
    // The plan's links then open one by one.
  }
}

/** What a route shows, whatever moment it names. */
const pageOf = (/** @type {string} */ route) => (lessonOf(route) || {}).id ?? (route === SLIDE ? SLIDE : STORIES);

/**
 * Goes to the step before or after this route's.
 * @param {number} way 1 or -1
 * @param {string} route
 * @returns {string | undefined} That step's route, which is empty beyond the plan's ends. Nothing outside a plan.
 */
export function turnPlan(way, route) {
  const plan = chosenPlan();
  if (!plan) return undefined;
  // The browser's Back may have led to another step.
  const from = [plan.step, ...plan.routes.keys()].find((step) => pageOf(plan.routes[step]) === pageOf(route));
  if (from === undefined) return undefined;
  let next = plan.routes[from + way] ?? "";
  if (way < 0 && lessonOf(next) && !next.includes("part=")) next += "&part=story.end";
  if (next) keep({ ...plan, routes: plan.routes.with(from, route), step: from + way, isOpening: true });
  return next;
}

/** The browser's Back may lead to a view that has nothing to present. */
function leaveEmptyView() {
  if (document.querySelector(".class-plans") && !document.querySelector(".home-view:not([hidden]) [data-stage]")) present(false);
}

/** A lesson presents itself, by its address. */
function presentStep() {
  const plan = chosenPlan();
  if (!plan?.isOpening || pageOf(plan.routes[plan.step]) !== pageOf(currentRoute())) return leaveEmptyView();
  keep({ ...plan, isOpening: false });
  if (lessonOf(currentRoute())) return;
  const own = document.querySelectorAll(".class-plans ol")[plan.index]?.children[plan.step]?.querySelector(".plan-slide");
  for (const slide of document.querySelectorAll(".plan-slide")) slide.toggleAttribute("data-stage", slide === own);
  present(true);
  if (own instanceof HTMLElement) own.focus({ preventScroll: true });
}

/** A press on a step begins its plan there, and any other link ends the plan. */
function choose(/** @type {MouseEvent} */ event) {
  const link = event.target instanceof Element && event.target.closest("a, .plan-step button");
  if (!link || link.closest("[data-stage]")) return;
  const item = link.closest(".plan-step");
  const steps = /** @type {HTMLElement[]} */ ([...item?.parentElement?.children ?? []]);
  const routes = steps.map(({ dataset }) => dataset.route ?? SLIDE);
  const step = steps.findIndex((one) => one === item);
  if (!item || (routes[step] === SLIDE && link.matches("a"))) return keep(null);
  const index = [...document.querySelectorAll(".class-plans ol")].findIndex((list) => list.contains(item));
  keep({ index, routes, step, isOpening: true });
  if (routes[step] === SLIDE) {
    presentStep();
    fillScreen(true);
  } else if (routes[step] === STORIES && !event.ctrlKey && !event.metaKey) {
    // A rehearsal may have left the stories at their ends.
    event.preventDefault();
    history.pushState(null, "", STORIES);
    location.reload();
  }
}

/**
 * Follows the plans on this page.
 * @param {(route: string) => void} visit
 */
export function followPlans(visit) {
  // The start page shows its view first, and a page that was kept for Back gets no route.
  for (const arrival of ["route", "pageshow"]) addEventListener(arrival, () => queueMicrotask(presentStep));
  if (!document.querySelector(".class-plans")) return;
  addEventListener("click", choose);
  addEventListener("keydown", (event) => {
    const way = CLICKS.get(event.key);
    if (!way || event.altKey || event.metaKey || currentRoute() !== SLIDE || !document.querySelector(".presenting")) return;
    event.preventDefault();
    const next = turnPlan(way, SLIDE);
    if (next) visit(next);
  }, true);
}
