// The site's part of the browser's storage, and in it each student's own part.
//
// Sites can share an origin, so each key starts with the site's path. Students can share a browser, so the keys of each
// further student go on with `@ID/`. The first student has the empty id. Version 0.2.0 wrote bare keys, which are still read.

const PATH = new URL("./", import.meta.url).pathname;
const STUDENTS_KEY = `${PATH}@students`;
/** Colours and motion belong to the browser, whoever works in it. */
const SETTINGS_KEY = "lockscope.settings";
/** Hides an earlier release's value from this site. Another site may still need that value. */
const REMOVED = "\0";

/** Firefox asks its user whether to keep the storage, so the page waits until there is something to lose. */
const WORTH_KEEPING = /^lockscope\.(done\.|interview|kept\.quiz|draft\.homework)/;

/** @type {Promise<boolean> | undefined} */
let isKept;
/** Asks the browser not to delete the storage by itself. Plain HTTP has no way to ask. */
function askToKeep() {
  isKept ??= navigator.storage?.persist?.().catch(() => false);
}

/** @returns {{ current: string, all: string[] }} */
function storedStudents() {
  try {
    const { current, all } = JSON.parse(localStorage.getItem(STUDENTS_KEY) ?? "");
    if (all.includes(current)) return { current, all };
  } catch {
    // Only one student has worked here, or the storage is blocked.
  }
  return { current: "", all: [""] };
}

/** What is on screen belongs to this student. So the page keeps writing there, even after another tab has switched. */
let student = storedStudents().current;

export const currentStudent = () => student;

/** @param {string} id */
const prefixOf = (id) => (id ? `${PATH}@${id}/` : PATH);

/**
 * A student's part of a storage. It throws where the browser's storage does.
 * @param {"local" | "session"} kind
 */
export function siteStorage(kind = "local", id = student) {
  const all = window[`${kind}Storage`];
  /** @param {string} key */
  const ownerOf = (key) => (key === SETTINGS_KEY ? "" : id);
  /** @param {string} key */
  const fullKey = (key) => prefixOf(ownerOf(key)) + key;
  /** @param {string} key */
  const bareValue = (key) => (ownerOf(key) ? null : all.getItem(key));
  /** @param {string} key */
  function getItem(key) {
    const value = all.getItem(fullKey(key)) ?? bareValue(key);
    return value === REMOVED ? null : value;
  }
  return {
    getItem,
    /** @type {(key: string, value: string) => void} */
    setItem(key, value) {
      // A tab that is still open must not bring removed work back.
      if (!storedStudents().all.includes(id)) throw new Error("This student's work has been removed.");
      all.setItem(fullKey(key), value);
      if (kind === "local" && WORTH_KEEPING.test(key)) askToKeep();
    },
    /** @param {string} key */
    removeItem: (key) => (bareValue(key) === null ? all.removeItem(fullKey(key)) : all.setItem(fullKey(key), REMOVED)),
    keys: () => Object.keys(all).map((key) => key.replace(prefixOf(id), "")).filter((key) => key.startsWith("lockscope.") && getItem(key)).join("\n"),
  };
}

/** Whether the browser keeps a small value now. */
export function canStore() {
  try {
    localStorage.setItem(`${PATH}@probe`, "x".repeat(100));
    localStorage.removeItem(`${PATH}@probe`);
    return true;
  } catch {
    return false;
  }
}

/** The students who have worked in this browser, and the current one. */
export function students() {
  try {
    return storedStudents().all.map((id, index) => {
      const own = siteStorage("local", id);
      const [name, number] = ["name", "id"].map((key) => own.getItem(`lockscope.draft.homework.${key}`)?.trim() ?? "");
      const label = (name || `unnamed student ${index + 1}`) + (number && ` (${number})`);
      return { id, name, number, label, hasWork: /^lockscope\.(draft|kept|done|interview)/m.test(own.keys()) };
    }).filter(({ id, hasWork }) => hasWork || id === student);
  } catch {
    return [];
  }
}

/**
 * Lets this student work, or without an id a new one. False if the browser cannot store that.
 * @param {string} [id]
 */
export function switchStudent(id = Math.random().toString(36).slice(2, 10), all = storedStudents().all) {
  try {
    localStorage.setItem(STUDENTS_KEY, JSON.stringify({ current: id, all: [...new Set([...all, id])] }));
    student = id;
    return true;
  } catch {
    return false;
  }
}

/**
 * Lets this page read and write another student's work for a moment. No other tab follows.
 * @param {string} id
 */
export function lookAtStudent(id) {
  student = id;
}

/** Removes all work of the current student, and lets a new one begin. */
export function removeStudent() {
  const prefix = `${prefixOf(student)}lockscope.`;
  try {
    for (const all of [localStorage, sessionStorage]) {
      for (const key of Object.keys(all)) if (key.startsWith(prefix) && key !== PATH + SETTINGS_KEY) all.removeItem(key);
    }
  } catch {
    return false;
  }
  return switchStudent(undefined, storedStudents().all.filter((id) => id !== student));
}

/**
 * Follows when another tab switches the student. A page that shows one student's work from memory has to reload.
 * @param {{ reloads: boolean }} options
 */
export function followStudent({ reloads }) {
  function follow() {
    const { current } = storedStudents();
    if (current === student) return;
    if (reloads) location.reload();
    else student = current;
  }
  // A page that the browser has kept for Back has missed the storage's events.
  for (const name of ["storage", "pageshow"]) addEventListener(name, follow);
}
