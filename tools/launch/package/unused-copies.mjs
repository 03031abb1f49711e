// Removes old copies from the cache folder. A copy's modification time records when it last ran.
import { readdirSync, rmSync, statSync } from 'node:fs';
import { utimes } from 'node:fs/promises';
import { join } from 'node:path';

export const UNFINISHED_PREFIX = 'unfinished-';
const COPY_NAME = /^\d+\.\d+\.\d+-.+-[\da-f]{12}$/u;

const HOUR_MS = 3_600_000;
const UNFINISHED_MS_MAX = 24 * HOUR_MS;
const UNUSED_MS_MAX = 30 * 24 * HOUR_MS;

/** @param {string} folder */
export function discard(folder) {
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  } catch {
    // A leftover folder only takes space, and the next installation tries again.
  }
}

/** @param {string} copy */
export function keepInUse(copy) {
  // Touching fails in a read-only cache. That is harmless: nothing can be removed there either.
  const touch = () => void utimes(copy, new Date(), new Date()).catch(() => undefined);
  touch();
  setInterval(touch, HOUR_MS).unref();
}

/** @param {string} name */
function lifetimeMs(name) {
  if (name.startsWith(UNFINISHED_PREFIX)) return UNFINISHED_MS_MAX;
  return COPY_NAME.test(name) ? UNUSED_MS_MAX : Infinity;
}

/** @param {string} cache */
export function removeUnused(cache) {
  for (const name of readdirSync(cache)) {
    const folder = join(cache, name);
    const usedAtMs = statSync(folder, { throwIfNoEntry: false })?.mtimeMs;
    if (usedAtMs !== undefined && Date.now() - usedAtMs > lifetimeMs(name)) discard(folder);
  }
}
