// Keeps the server running: one that ended although nobody asked it to is started again. Everything
// that it has acknowledged is on the disk, and the pages that were open come back by themselves.
import { constants } from 'node:os';
import { endingSignal, exitCode } from './child-process.mjs';

/** What the server ends with after it has said, in one line, what a person has to change. */
const CANNOT_START = 1;
const firstDelayMs = 1_000;
const delayMsMax = 30_000;
/** A server that answered for this long did not end because of its start. */
const longLifeMs = 60_000;

/** @param {number} delayMs */
const pause = (delayMs) => new Promise((resolve) => setTimeout(resolve, delayMs));

/** A process that a signal ends has no time to say why. */
const causes = new Map([
  [constants.signals.SIGKILL, 'somebody killed it, or the system ran out of memory'],
  [constants.signals.SIGBUS, 'a file in DATA_DIR was cut short, or its disk failed'],
  [
    constants.signals.SIGSEGV,
    'it crashed, which a damaged file in DATA_DIR can cause (CHECK_DATA=yes names it)',
  ],
]);

/** How LMDB ends a process when it meets a damaged page. */
const crashSignals = [
  constants.signals.SIGSEGV,
  constants.signals.SIGBUS,
  constants.signals.SIGABRT,
];

/** @param {number} code */
const describe = (code) =>
  `${code > 128 ? `signal ${code - 128}` : `exit code ${code}`}; ${causes.get(code - 128) ?? 'the lines above say why'}`;

/**
 * Resolves with the exit code for the launcher when the server was told to end, or can't start.
 *
 * @param {(settings: NodeJS.ProcessEnv) => import('node:child_process').ChildProcess} start a server,
 * with these further variables, that sends `ready` once it answers
 * @param {{ firstDelayMs: number }} pace
 * @returns {Promise<number>}
 */
export async function keepRunning(start, pace = { firstDelayMs }) {
  let delayMs = pace.firstDelayMs;
  let hasEverAnswered = false;
  let hasCrashed = false;
  for (;;) {
    const server = start(hasCrashed ? { CHECK_DATA: 'yes' } : {});
    /** @type {number | undefined} */
    let readyAtMs;
    server.once('message', () => {
      readyAtMs = performance.now();
      hasEverAnswered = true;
    });
    const code = await exitCode(server);
    if (code === 0 || code === CANNOT_START || endingSignal() !== undefined) return code;
    if (!hasEverAnswered) {
      console.error(`The server did not start: it ended with ${describe(code)}.`);
      return code;
    }
    if (readyAtMs !== undefined && performance.now() - readyAtMs > longLifeMs) {
      delayMs = pace.firstDelayMs;
    }
    console.error(
      `The server ended by itself with ${describe(code)}. ` +
        `It starts again in ${delayMs / 1_000} s.`,
    );
    hasCrashed = crashSignals.includes(code - 128);
    await pause(delayMs);
    delayMs = Math.min(delayMsMax, delayMs * 2);
  }
}
