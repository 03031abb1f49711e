/**
 * The watchdog's thread; start-watchdog.ts says what it ends and why.
 */
import { readdirSync, readFileSync, readlinkSync, writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import type { ThreadReport } from '@stormglass/runtime';
import { Overrun } from './overrun.ts';
import type { WatchdogReport, WatchdogThreadData } from './start-watchdog.ts';
import {
  entryNumber,
  publishRunningTime,
  readEntry,
  waitForEntry,
  type WatchedEntry,
} from './watched-entry.ts';

const POLL_MS = 10;
/** After this long without an entry, polls are rare until the next one begins: each costs CPU time. */
const IDLE_AFTER_MS = 1_000;
const IDLE_POLL_MS = 125;
/** An entry that has used this much wall time and CPU time is reported as computing, immediately. */
const COMPUTING_MS = 20;
/** Interval between reports while the main thread is busy. */
const BUSY_REPORT_MS = 250;
/** Interval between reports while the main thread is idle. These serve as heartbeats. */
const IDLE_REPORT_MS = 1_000;
/** A call that computes in many short entries lets others run, so it is reported only after this long. */
const COMPUTING_IN_TURNS_MS = 2_000;
/** Such a call is reported sooner once its short entries have used this much CPU time, as polls estimate. */
const COMPUTING_IN_TURNS_CPU_MS = 200;
/** A call with short entries has stopped computing when no poll has seen it for this long. */
const UNSEEN_MS_MAX = 150;
/**
 * A thread that sleeps this long inside an entry has been parked by V8 after a fatal out-of-memory
 * error.
 */
const ASLEEP_MS = 300;
const WRITE_ATTEMPTS = 50;

function isThreadData(data: unknown): data is WatchdogThreadData {
  return typeof data === 'object' && data !== null && 'memory' in data && 'reportFd' in data;
}

const neverNotified = new Int32Array(new SharedArrayBuffer(4));

function sleep(durationMs: number): void {
  Atomics.wait(neverNotified, 0, 0, durationMs);
}

/** Writes the exit report. Gives up if the pipe stays full, so that the kill is not delayed. */
function writeExitReport(fd: number, line: WatchdogReport): void {
  for (let attempt = 0; attempt < WRITE_ATTEMPTS; attempt += 1) {
    try {
      writeSync(fd, `${JSON.stringify(line)}\n`);
      return;
    } catch (error) {
      const isFull = error instanceof Error && 'code' in error && error.code === 'EAGAIN';
      if (!isFull) return;
      sleep(1);
    }
  }
}

/** Does not retry, because the next report supersedes this one. */
function writeThreadReport(fd: number, thread: ThreadReport): void {
  try {
    writeSync(fd, `${JSON.stringify(thread)}\n`);
  } catch {
    // The pipe is full, or its reader is gone.
  }
}

interface Sighting {
  readonly callId: string;
  readonly functionName: string;
  readonly sinceMs: number;
  readonly lastMs: number;
  /** The main thread's CPU time before each poll that found the call in a new entry. */
  readonly cpuMs: number;
}

/**
 * Reports the main thread's activity to the server. One call seen at every poll is computing; a series
 * of short calls is only busy. A thread that is awake outside any entry, for example serving a
 * function's requests, is busy too.
 */
class ThreadReporter {
  readonly #memory: SharedArrayBuffer;
  readonly #fd: number;
  #open = { callId: '', functionName: '', sinceMs: 0 };
  #entry = { number: 0, sinceMs: 0, sinceCpuMs: 0 };
  /** The current call has blocked the thread within a single entry. */
  #hasKeptThread = false;
  /** Calls that polls have found lately, by id, oldest first. */
  readonly #sightings = new Map<string, Sighting>();
  /** The main thread's CPU time at the previous poll, if that poll found a call. */
  #polledCpuMs: number | undefined;
  #lastNumber: number;
  #reportedCallId: string | undefined;
  #reportedAtMs = -Infinity;

  constructor(memory: SharedArrayBuffer, fd: number) {
    this.#memory = memory;
    this.#fd = fd;
    this.#lastNumber = entryNumber(memory);
  }

  poll(entry: WatchedEntry | undefined, nowMs: number): void {
    if (entry === undefined || entry.callId !== this.#open.callId) {
      const { callId, functionName } = entry ?? { callId: '', functionName: '' };
      this.#open = { callId, functionName, sinceMs: nowMs };
      this.#hasKeptThread = false;
    }
    this.#forgetUnseen(nowMs);
    const threadCpuMs = entry === undefined ? undefined : mainThreadCpuMs();
    if (entry !== undefined && threadCpuMs !== undefined) {
      const isNew = entry.number !== this.#entry.number;
      if (isNew) this.#entry = { number: entry.number, sinceMs: nowMs, sinceCpuMs: threadCpuMs };
      this.#hasKeptThread ||= this.#keepsThread(nowMs, threadCpuMs);
      this.#noteSighting(
        entry,
        nowMs,
        isNew ? threadCpuMs - (this.#polledCpuMs ?? threadCpuMs) : 0,
      );
    }
    this.#polledCpuMs = threadCpuMs;
    const inTurns = this.#computingInTurns();
    const call = this.#hasKeptThread ? this.#open : inTurns;
    // A call that this poll has not found may have ended. It is named again only when a poll finds it.
    if (call !== undefined && call.callId !== entry?.callId) return;
    const number = entryNumber(this.#memory);
    const hasEntered = number !== this.#lastNumber || entry !== undefined;
    const isDue = nowMs - this.#reportedAtMs >= BUSY_REPORT_MS;
    const isBusy = hasEntered || (isDue && mainThreadState() === 'awake');
    const periodMs = isBusy ? BUSY_REPORT_MS : IDLE_REPORT_MS;
    const hasChanged = call?.callId !== this.#reportedCallId;
    if (!hasChanged && nowMs - this.#reportedAtMs < periodMs) return;
    this.#reportedCallId = call?.callId;
    this.#reportedAtMs = nowMs;
    this.#lastNumber = number;
    const computing = call && {
      call: call.callId,
      function: call.functionName,
      forMs: nowMs - call.sinceMs,
    };
    writeThreadReport(this.#fd, { type: 'thread', isBusy, computing });
  }

  #forgetUnseen(nowMs: number): void {
    for (const { callId, lastMs } of this.#sightings.values()) {
      if (nowMs - lastMs > UNSEEN_MS_MAX) this.#sightings.delete(callId);
    }
  }

  #noteSighting({ callId, functionName }: WatchedEntry, nowMs: number, spentMs: number): void {
    const { sinceMs = nowMs, cpuMs: beforeMs = 0 } = this.#sightings.get(callId) ?? {};
    const sighting = { callId, functionName, sinceMs, lastMs: nowMs, cpuMs: beforeMs + spentMs };
    this.#sightings.set(callId, sighting);
  }

  #computingInTurns(): Sighting | undefined {
    return this.#sightings
      .values()
      .find(
        (sighting) =>
          sighting.lastMs - sighting.sinceMs >= COMPUTING_IN_TURNS_MS ||
          sighting.cpuMs >= COMPUTING_IN_TURNS_CPU_MS,
      );
  }

  #keepsThread(nowMs: number, threadCpuMs: number): boolean {
    const { sinceMs, sinceCpuMs } = this.#entry;
    // Require CPU time too: on an overloaded machine short calls also take long, and more workers would
    // not help.
    return nowMs - sinceMs >= COMPUTING_MS && threadCpuMs - sinceCpuMs >= COMPUTING_MS;
  }
}

function die(): void {
  process.kill(process.pid, 'SIGKILL');
}

/** In a jail with its container's /proc, the main thread has another id there than `process.pid`. */
function mainThreadId(): number | string {
  try {
    return readlinkSync('/proc/self');
  } catch {
    return process.pid;
  }
}

const MAIN_THREAD = mainThreadId();

/** A thread's /proc stat line, from the state field on. `undefined` outside Linux. */
function threadStat(thread: number | string): string | undefined {
  try {
    const stat = readFileSync(`/proc/self/task/${thread}/stat`, 'latin1');
    return stat.slice(stat.lastIndexOf(')') + 2);
  } catch {
    return undefined;
  }
}

/** Known on Linux only; elsewhere a parked thread is ended at its deadline. */
function mainThreadState(): 'asleep' | 'awake' | 'unknown' {
  const stat = threadStat(MAIN_THREAD);
  if (stat === undefined) return 'unknown';
  return stat.startsWith('S') ? 'asleep' : 'awake';
}

/**
 * Whether a thread besides this one runs or wants to. The main thread also sleeps while it waits for V8's
 * collector threads, which on an overloaded machine may get no core for long.
 */
function isAnotherThreadAwake(): boolean {
  try {
    const threads = readdirSync('/proc/self/task');
    return threads.filter((thread) => /^[RD]/u.test(threadStat(thread) ?? '')).length > 1;
  } catch {
    return false;
  }
}

/** Linux counts hundredths of a second. */
const MS_PER_TICK = 10;
const [USER_FIELD, SYSTEM_FIELD] = [11, 12];

/**
 * CPU time of the main thread, without V8's collector and compiler threads. Outside Linux, the whole
 * process's.
 */
function mainThreadCpuMs(): number {
  const fields = threadStat(MAIN_THREAD)?.split(' ');
  if (fields === undefined) return cpuMs();
  return (Number(fields[USER_FIELD]) + Number(fields[SYSTEM_FIELD])) * MS_PER_TICK;
}

/** CPU time of all threads of the process. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Follows one open entry from poll to poll. */
interface Seen {
  readonly number: number;
  readonly sinceMs: number;
  awakeMs: number;
  readonly overrun: Overrun;
}

function watch(data: WatchdogThreadData): never {
  const { memory, reportFd, graceMs, rssBytesMax, parentPid, processPauseMsMin } = data;
  const thread = { cpuMs: mainThreadCpuMs, showsState: mainThreadState() !== 'unknown' };
  let seen: Seen | undefined;

  function end(failedCall: WatchedEntry | undefined, type: WatchdogReport['type'], detail: string) {
    writeExitReport(reportFd, { failedCall: failedCall?.callId ?? null, type, detail });
    die();
  }

  function checkEntry(entry: WatchedEntry, nowMs: number): void {
    const { number, budgetMs } = entry;
    if (seen?.number !== number) {
      seen = { number, sinceMs: nowMs, awakeMs: nowMs, overrun: new Overrun(graceMs, thread) };
    } else if (mainThreadState() !== 'asleep') seen.awakeMs = nowMs;
    if (nowMs - seen.awakeMs > ASLEEP_MS && isAnotherThreadAwake()) seen.awakeMs = nowMs;
    if (nowMs - seen.awakeMs > ASLEEP_MS) {
      end(entry, 'memory-limit', 'The function ran out of memory in a way that V8 cannot undo.');
    } else if (seen.overrun.isOverdue(nowMs - seen.sinceMs - budgetMs)) {
      end(
        entry,
        'timeout',
        'The function was inside one long operation that V8 does not interrupt.',
      );
    }
  }

  const reporter = new ThreadReporter(memory, reportFd);
  /** An entry is judged by the running time, or every one that a process pause has met would be overdue. */
  function poll(nowMs: number, ranMs: number): void {
    const entry = readEntry(memory);
    reporter.poll(entry, nowMs);
    const rssBytes = process.memoryUsage.rss();
    if (rssBytes > rssBytesMax) {
      const [mb, mbMax] = [rssBytes, rssBytesMax].map((bytes) => Math.round(bytes / 2 ** 20));
      end(
        entry,
        'memory-limit',
        `The worker process grew to ${mb} MB; the limit is ${mbMax} MB. Keep less in memory, ` +
          'or read and write fewer keys in one invocation.',
      );
    } else if (entry !== undefined) checkEntry(entry, ranMs);
    if (process.ppid !== parentPid) die();
  }

  let last = { number: entryNumber(memory), sinceMs: performance.now() };
  let [polledMs, sleptMs, ranMs] = [performance.now(), 0, 0];
  for (;;) {
    const [number, nowMs] = [entryNumber(memory), performance.now()];
    ranMs += nowMs - polledMs < processPauseMsMin ? nowMs - polledMs : sleptMs;
    polledMs = nowMs;
    publishRunningTime(memory, ranMs);
    poll(nowMs, ranMs);
    if (number !== last.number || number % 2 !== 0) last = { number, sinceMs: nowMs };
    sleptMs = nowMs - last.sinceMs < IDLE_AFTER_MS ? POLL_MS : IDLE_POLL_MS;
    if (sleptMs === POLL_MS) sleep(POLL_MS);
    else waitForEntry(memory, number, IDLE_POLL_MS);
  }
}

if (isThreadData(workerData)) {
  parentPort?.postMessage('started');
  watch(workerData);
}
