// Waits for a condition.

import { setTimeout as pause } from "node:timers/promises";

/** The limit of every wait in the browser tests. It allows for a slow, busy machine, and only a failing test waits this long. */
export const PATIENCE_MS = 180_000;
const INTERVAL_MS = 100;

/**
 * Calls `attempt` until it returns a truthy value, and returns that value.
 * An attempt may throw, for example while the browser replaces the document.
 */
export async function poll(what, attempt) {
  const deadline = Date.now() + PATIENCE_MS;
  let cause;
  while (Date.now() < deadline) {
    try {
      const value = await attempt();
      if (value) return value;
      cause = undefined;
    } catch (error) {
      cause = error;
    }
    await pause(INTERVAL_MS);
  }
  throw new Error(`Waited ${PATIENCE_MS / 1000} s for ${what}`, { cause });
}
