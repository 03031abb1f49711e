// Restarts a server that exits unexpectedly. Acknowledged writes are on disk, and open pages reconnect.
import { constants } from 'node:os';
import { endingSignal, exitCode } from './child-process.mjs';

/** The server's exit code for a problem that a restart cannot fix. The server has printed the remedy. */
const CANNOT_START = 1;
/** The exit code of a machine that is no longer part of its cluster. A new process joins as a new member. */
const LEFT_CLUSTER = 75;
const usualFirstDelayMs = 1_000;
const delayMsMax = 30_000;
/** A cluster is a machine short meanwhile, and what ends machines is rarely their own fault. */
const machineDelayMsMax = 4_000;
/** After this much uptime the restart back-off is reset. */
const stableUptimeMs = 60_000;

/** @param {number} delayMs */
const pause = (delayMs) => new Promise((resolve) => setTimeout(resolve, delayMs));

/** Likely causes by signal, since a killed process cannot print its own. */
const causes = new Map([
  [constants.signals.SIGKILL, 'somebody killed it, or the system ran out of memory'],
  [constants.signals.SIGBUS, 'a file in DATA_DIR was cut short, or its disk failed'],
  [
    constants.signals.SIGSEGV,
    'it crashed, which a damaged file in DATA_DIR can cause (CHECK_DATA=yes names it)',
  ],
]);

/** The signals with which LMDB crashes on a damaged page. */
const crashSignals = [
  constants.signals.SIGSEGV,
  constants.signals.SIGBUS,
  constants.signals.SIGABRT,
];

/** @param {number} code */
const describe = (code) =>
  code === LEFT_CLUSTER
    ? `exit code ${code}; it has lost its place in the cluster, and the lines above say why`
    : `${code > 128 ? `signal ${code - 128}` : `exit code ${code}`}; ${causes.get(code - 128) ?? 'the lines above say why'}`;

/**
 * Resolves to the launcher's exit code when the server was asked to stop, or cannot start.
 *
 * @param {(settings: NodeJS.ProcessEnv) => import('node:child_process').ChildProcess} start a server,
 * with these further variables, that sends `ready` once it answers
 * @param {{ firstDelayMs?: number, isMachine?: boolean }} options `isMachine`: it has an engine, for which
 * its start may wait for any time
 * @returns {Promise<number>}
 */
export async function keepRunning(start, options = {}) {
  const { firstDelayMs = usualFirstDelayMs, isMachine = false } = options;
  let delayMs = firstDelayMs;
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
    const isPassing =
      code === LEFT_CLUSTER || (isMachine && code === 128 + constants.signals.SIGKILL);
    if (!hasEverAnswered && !isPassing) {
      console.error(`The server did not start: it ended with ${describe(code)}.`);
      return code;
    }
    if (readyAtMs !== undefined && performance.now() - readyAtMs > stableUptimeMs) {
      delayMs = firstDelayMs;
    }
    if (isPassing) delayMs = Math.min(delayMs, machineDelayMsMax);
    console.error(
      `The server exited unexpectedly with ${describe(code)}. It starts again in ` +
        `${delayMs / 1_000} s.`,
    );
    hasCrashed = crashSignals.includes(code - 128);
    await pause(delayMs);
    delayMs = Math.min(delayMsMax, delayMs * 2);
  }
}
