// Starts programs so that none outlives the launcher.
//
// Each program has its own process group, so Ctrl-C reaches only the launcher. The launcher forwards the
// signal once, waits, and kills the group of a program that does not exit in time.
import { spawn } from 'node:child_process';
import { constants } from 'node:os';

/** A server needs longer than other programs: it finishes its runs for up to 25 s. */
const graceMs = { group: 15_000, program: 45_000 };
/** How often to look whether npm, which started the launcher, is still there. */
const parentPollMs = 500;

/** @type {Map<import('node:child_process').ChildProcess, 'program' | 'group'>} */
const running = new Map();
/** @type {NodeJS.Signals | undefined} */
let endedBy;
/** @type {WeakSet<import('node:child_process').ChildProcess>} */
const purging = new WeakSet();

/**
 * Starts a program. When it ends, whatever it left behind in its group is ended too.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 * @param {'program' | 'group'} signalTarget `program` if the program stops its own children on a signal
 */
export function startProcess(command, args, options, signalTarget = 'group') {
  const child = spawn(command, args, { ...options, detached: true });
  running.set(child, signalTarget);
  // A server purges for as long as its data is large. It has ended its workers by then.
  child.on('message', (message) => void (message === 'purging' && purging.add(child)));
  child.once('error', () => running.delete(child));
  child.once('exit', () => {
    running.delete(child);
    signalGroup(child, 'SIGKILL');
  });
  return child;
}

/**
 * The exit code a shell would report; a program that cannot be started counts as 127.
 *
 * @param {import('node:child_process').ChildProcess} child
 * @returns {Promise<number>}
 */
export function exitCode(child) {
  return new Promise((resolve) => {
    child.once('error', () => resolve(127));
    child.once('close', (code, signal) => {
      resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal]));
    });
  });
}

/**
 * @param {import('node:child_process').ChildProcess} child
 * @param {NodeJS.Signals} signal
 */
export function signalGroup(child, signal) {
  if (child.pid === undefined) return;
  try {
    process.kill(-child.pid, signal);
  } catch {
    // The group is gone already, which is what the signal was for.
  }
}

/** @param {NodeJS.Signals} signal */
function endAll(signal) {
  // Ctrl-C ends a server that purges, or waits for its work after a SIGTERM. Any other repetition changes
  // nothing.
  const isPurging = [...running.keys()].some((child) => purging.has(child));
  if (endedBy !== undefined && (signal !== 'SIGINT' || (endedBy === 'SIGINT' && !isPurging)))
    return;
  endedBy = signal;
  if (running.size === 0) process.exit(128 + constants.signals[signal]);
  const passedOn = signal === 'SIGHUP' ? 'SIGTERM' : signal;
  for (const [child, signalTarget] of running) {
    if (signalTarget === 'group') signalGroup(child, passedOn);
    else child.kill(passedOn);
  }
  const killLate = () => {
    for (const child of running.keys()) if (!purging.has(child)) signalGroup(child, 'SIGKILL');
  };
  setTimeout(killLate, Math.max(...[...running.values()].map((target) => graceMs[target]))).unref();
}

function killAll() {
  for (const child of running.keys()) signalGroup(child, 'SIGKILL');
}

/** The signal that asked the launcher to end, if one did. */
export function endingSignal() {
  return endedBy;
}

/**
 * Installs the handlers. Without it a signal would end the launcher and leave its programs behind.
 *
 * @param {{ withParent: boolean }} options whether the end of what started the launcher ends it too
 */
export function endTogether({ withParent } = { withParent: true }) {
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
    process.on(signal, () => endAll(signal));
  }
  process.on('exit', killAll);
  if (!withParent) return;
  const parent = process.ppid;
  setInterval(() => {
    if (process.ppid !== parent) endAll('SIGTERM');
  }, parentPollMs).unref();
}
