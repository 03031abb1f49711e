// A lock between processes, so that test files which start in parallel cause one build.
//
// The lock is a folder whose holder touches it regularly, so the lock of a killed process expires. It only
// saves work: a build is renamed into place when complete, so two builds at the same time do no harm.
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { utimes } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 50;
const HEARTBEAT_MS = 2000;
const EXPIRY_MS = 20_000;

/** @param {string} lock */
const release = (lock) => rmSync(lock, { recursive: true, force: true });

/** @param {string} lock */
function tryToAcquire(lock) {
  const touchedAtMs = statSync(lock, { throwIfNoEntry: false })?.mtimeMs;
  if (touchedAtMs !== undefined && Math.abs(Date.now() - touchedAtMs) > EXPIRY_MS) release(lock);
  try {
    mkdirSync(lock);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
}

/**
 * @param {string} lock the path of the lock's folder
 * @param {() => Promise<unknown>} work must not block the event loop, or the lock expires
 */
export async function withBuildLock(lock, work) {
  mkdirSync(dirname(lock), { recursive: true });
  while (!tryToAcquire(lock)) await sleep(POLL_MS);
  const touch = () => void utimes(lock, new Date(), new Date()).catch(() => undefined);
  const heartbeat = setInterval(touch, HEARTBEAT_MS);
  const end = () => {
    clearInterval(heartbeat);
    process.off('exit', end);
    release(lock);
  };
  process.once('exit', end);
  await work().finally(end);
}
