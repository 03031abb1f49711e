/**
 * Set-up of every test file in Node: in a quick test, the clocks move only with what the test does. Each
 * reading takes a microsecond, and a timer of the test that fires brings them to its time. So no pause of a
 * busy machine ends a time slice or a timeout. The date is the real one at the file's start, since files
 * and isolates have that too.
 */
import { syncBuiltinESMExports } from 'node:module';
import { basename } from 'node:path';
import timerPromises from 'node:timers/promises';
import { afterAll, beforeEach, expect, vi } from 'vitest';
import { isLongFile } from './stages.mjs';

const READING_MS = 0.001;

type Wake = (...args: unknown[]) => void;

/** Returns the function that brings the real clocks back. */
function steadyClocks(): () => void {
  const start = { ms: performance.now(), dateMs: Date.now(), ns: process.hrtime.bigint() };
  let passedMs = 0;
  const read = (): number => (passedMs += READING_MS);
  // An earlier test's timer would move the clocks by all the real time that has gone by since.
  let tests = 0;
  beforeEach(() => void (tests += 1));
  const noteStart = () => {
    const [sinceMs, test] = [passedMs, tests];
    return (delayMs = 0): void => {
      if (test === tests) passedMs = Math.max(passedMs, sinceMs + Math.max(1, delayMs || 0));
    };
  };
  const timed =
    (set: (wake: Wake, delayMs?: number, ...args: unknown[]) => NodeJS.Timeout) =>
    (wake: Wake, delayMs = 0, ...args: unknown[]): NodeJS.Timeout => {
      let reach = noteStart();
      const onTime: Wake = function (this: unknown, ...given) {
        reach(delayMs);
        reach = noteStart();
        wake.apply(this, given);
      };
      return set(onTime, delayMs, ...args);
    };
  const { setTimeout: delay } = timerPromises;
  const replacements: readonly (readonly [object, string, unknown])[] = [
    [performance, 'now', () => start.ms + read()],
    [Date, 'now', () => Math.floor(start.dateMs + read())],
    [process.hrtime, 'bigint', () => start.ns + BigInt(Math.round(read() * 1e6))],
    [globalThis, 'setTimeout', timed(setTimeout)],
    [globalThis, 'setInterval', timed(setInterval)],
    [
      timerPromises,
      'setTimeout',
      async (...args: Parameters<typeof delay>): Promise<unknown> => {
        const reach = noteStart();
        const value = await delay(...args);
        reach(args[0]);
        return value;
      },
    ],
  ];
  const undos = replacements.map(([owner, name, replacement]) => {
    const real: unknown = Reflect.get(owner, name);
    Reflect.set(owner, name, replacement);
    return () => Reflect.set(owner, name, real);
  });
  syncBuiltinESMExports();
  return () => {
    // Vitest does this after the file, where a spy would put back a clock of this file, which stands still.
    vi.useRealTimers();
    vi.restoreAllMocks();
    for (const undo of undos) undo();
    syncBuiltinESMExports();
  };
}

if (!isLongFile(basename(expect.getState().testPath ?? ''))) afterAll(steadyClocks());
