// Waits for a condition.

import { setTimeout as pause } from "node:timers/promises";

/** The limit of every wait in the browser tests. It allows for a slow, busy machine, and only a failing test waits this long. */
export const PATIENCE_MS = 180_000;
const INTERVAL_MS = 50;

/**
 * The assertion that retries. Calls `check` until it no longer throws, and returns its result. In the end it throws the last error.
 * It is for what the page does not count as pending, such as playback, a long timer, or news from another tab.
 */
export async function eventually(check) {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() >= deadline) throw error;
    }
    await pause(INTERVAL_MS);
  }
}

/**
 * Calls `attempt` until it returns a truthy value, and returns that value.
 * An attempt may throw, for example while the browser replaces the document.
 */
export async function poll(what, attempt) {
  try {
    return await eventually(async () => await attempt() || Promise.reject(new Error("It is not there.")));
  } catch (cause) {
    throw new Error(`Waited ${PATIENCE_MS / 1000} s for ${what}`, { cause });
  }
}
