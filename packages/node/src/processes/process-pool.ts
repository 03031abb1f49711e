/**
 * Starts worker processes and keeps spares. A start costs about a second of CPU time, so a new worker
 * takes a spare, and the pool replaces the spare in the background.
 */
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import type { FailedStarts, SpareStatus } from '@stormglass/contract';
import { backOffMs } from '@stormglass/core';
import type { LinkFrame } from '@stormglass/runtime';
import { SERVER_SOCKET, type SocketDirectory } from '../links/socket-directory.ts';
import type { Link } from '../links/link.ts';
import { inLaterTurn } from '../turns.ts';
import type { Log } from '../log.ts';
import { nodeTimers } from '../system-ports.ts';
import type { Jail } from './jail.ts';
import { describeExit, hasCrashed, startErrorOf } from './worker-exit.ts';
import type { WorkerConnection } from './worker-listener.ts';
import { type ProcessHandle, WorkerProcess } from './worker-process.ts';

const START_TIMEOUT_MS = 30_000;
/** A process that starts at low priority gets full priority if it is not ready after this time. */
const LOW_PRIORITY_MS_MAX = 5_000;
/** Delay before the first spares start, so that they do not compete with the first workers. */
const FIRST_SPARE_MS = 2_000;
/** After this many failed starts in a row, `take` rejects unless its caller waits indefinitely. */
const STARTS_MAX = 3;

const PREPARE_POLL_MS = 20;

const RESTART_DELAY_MS_MIN = 100;
/** The back-off stays short: nothing runs without a worker, and a start is cheap. */
const RESTART_DELAY_MS_MAX = 1_000;

/** Exponential back-off before a restart. The first of consecutive failures has no delay. */
export const restartDelayMs = (failures: number): number =>
  failures <= 1 ? 0 : backOffMs(failures - 2, RESTART_DELAY_MS_MIN, RESTART_DELAY_MS_MAX);

export interface ProcessPoolOptions {
  /** The module that a worker process runs. */
  readonly entry: string;
  readonly directory: SocketDirectory;
  readonly jail: Jail | undefined;
  /** Otherwise the pool gives up a jail in which no worker has ever started. */
  readonly isJailRequired?: boolean | undefined;
  /** How many processes stand by. */
  readonly spares: number;
  readonly log: Log;
  /** Called after every start, with `undefined` if the start succeeded. */
  readonly onFailedStarts?: ((failed: FailedStarts | undefined) => void) | undefined;
}

/** A process that has sent `ready`. Its new owner takes over the link and sets `onClosed`. */
export interface ReadyProcess {
  readonly process: ProcessHandle;
  readonly link: Link;
  /** The socket on which the process listens for other workers. */
  readonly listenPath: string;
  readonly isJailed: boolean;
  /** Resolves when the link has closed and all its frames have been delivered. */
  readonly closed: Promise<void>;
  onClosed: (reason: string) => void;
  /** Only for a lent process. Returns whether the frame was one of its lender. */
  readonly takeFrame?: (frame: LinkFrame) => boolean;
}

/** A process that has been started but not taken. */
interface Standby {
  readonly name: string;
  readonly token: string;
  readonly process: WorkerProcess;
  readonly listenPath: string;
  readonly isJailed: boolean;
  readonly cancelTimer: () => void;
  ready: ReadyProcess | undefined;
}

interface Waiter {
  readonly taken: PromiseWithResolvers<ReadyProcess>;
  /** Keep waiting however many starts fail. */
  readonly waitsIndefinitely: boolean;
  /** Calls may have no other worker to run on, so processes start at full priority. */
  readonly isUrgent: boolean;
}

export class ProcessPool {
  readonly #options: ProcessPoolOptions;
  readonly #standbys = new Set<Standby>();
  readonly #waiters: Waiter[] = [];
  /** Whether the latest `take` was urgent. */
  #isNewestUrgent = true;
  /** One promise per live process, resolved when the process has ended. */
  readonly #lives = new Set<Promise<void>>();
  #jail: Jail | undefined;
  #hasJailWorked = false;
  #lastNumber = 0;
  #failedStarts: FailedStarts | undefined;
  #cancelRetry: (() => void) | undefined;
  #spares: number;
  #cancelSpares: (() => void) | undefined;
  #isClosed = false;

  constructor(options: ProcessPoolOptions) {
    this.#options = options;
    this.#jail = options.jail;
    this.#spares = options.spares;
  }

  /** Starts `count` processes for the first workers and postpones the spares. Optional; call it first. */
  begin(count: number): void {
    this.#spares = 0;
    this.#cancelSpares = nodeTimers.after(FIRST_SPARE_MS, () => {
      this.#spares = this.#options.spares;
      this.#fill();
    });
    for (let started = 0; started < count; started += 1) this.#start();
  }

  /**
   * Resolves immediately if a spare is ready. Rejects when the pool closes, or after repeated failed
   * starts unless `waitsIndefinitely` is set.
   */
  take(options: Pick<Waiter, 'waitsIndefinitely' | 'isUrgent'>): Promise<ReadyProcess> {
    const waiter = { ...options, taken: Promise.withResolvers<ReadyProcess>() };
    this.#waiters.push(waiter);
    this.#isNewestUrgent = waiter.isUrgent;
    this.#serve();
    return waiter.taken.promise;
  }

  /**
   * Starts processes until `count` stand by, for workers that are about to be replaced together. Resolves
   * when they are ready, or after `waitMs`. Those that nobody takes stay as spares.
   */
  async prepare(count: number, waitMs: number): Promise<void> {
    const untilMs = performance.now() + waitMs;
    const readyCount = (): number => [...this.#standbys].filter(({ ready }) => ready).length;
    while (!this.#isClosed && readyCount() < count && performance.now() < untilMs) {
      if (this.#standbys.size < count && this.#cancelRetry === undefined) this.#start();
      await new Promise<void>((resolve) => void nodeTimers.after(PREPARE_POLL_MS, resolve));
    }
  }

  spares(): readonly SpareStatus[] {
    return [...this.#standbys].map(({ name, process, isJailed, ready }) => ({
      id: name,
      pid: process.pid,
      state: ready === undefined ? 'starting' : 'ready',
      jailed: isJailed,
    }));
  }

  /** `undefined` if the latest start succeeded. */
  failedStarts(): FailedStarts | undefined {
    return this.#failedStarts;
  }

  /** Marks the process with this token as ready. Returns `undefined` for an unknown or used token. */
  admit(token: string, link: Link): WorkerConnection | undefined {
    const standby = [...this.#standbys].find((candidate) => candidate.token === token);
    if (standby === undefined || standby.ready !== undefined) return undefined;
    standby.cancelTimer();
    this.#hasJailWorked ||= standby.isJailed;
    this.#failedStarts = undefined;
    this.#options.onFailedStarts?.(undefined);
    const closed = Promise.withResolvers<void>();
    const { process, listenPath, isJailed } = standby;
    const ready: ReadyProcess = {
      process,
      link,
      listenPath,
      isJailed,
      closed: closed.promise,
      onClosed: () => process.kill(),
    };
    standby.ready = ready;
    process.prioritise('full');
    this.#serve();
    return {
      received: ({ type }) => link.close(`A spare must not send ${type}`),
      closed: (reason) => {
        ready.onClosed(reason);
        closed.resolve();
      },
    };
  }

  /** Kills the spares. Resolves when all processes have ended, including those that were taken. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cancelRetry?.();
    this.#cancelSpares?.();
    for (const { taken } of this.#waiters.splice(0))
      taken.reject(new Error('The server is stopping'));
    for (const { process, cancelTimer } of this.#standbys) {
      cancelTimer();
      process.kill();
    }
    await Promise.all(this.#lives);
  }

  #serve(): void {
    for (const standby of this.#standbys) {
      if (this.#waiters.length === 0) break;
      if (standby.ready?.link.isOpen !== true) continue;
      this.#standbys.delete(standby);
      this.#waiters.shift()?.taken.resolve(standby.ready);
    }
    this.#fill();
  }

  /** Starts the missing processes. Spares wait until no `take` is pending, which they would slow down. */
  #fill(): void {
    if (this.#isClosed || this.#cancelRetry !== undefined) return;
    const wanted = this.#waiters.length > 0 ? this.#waiters.length : this.#spares;
    if (wanted > this.#standbys.size) this.#start();
    // The next one starts in a later turn: spawning blocks while the server's page tables are copied.
    if (wanted > this.#standbys.size) inLaterTurn(() => this.#fill());
    if (!this.#isUrgent) return;
    for (const { process } of this.#standbys) process.prioritise('full');
  }

  /** False if processes are only wanted as extra workers beside long-running calls. */
  get #isUrgent(): boolean {
    return this.#isNewestUrgent || this.#waiters.some(({ isUrgent }) => isUrgent);
  }

  #start(): void {
    const { directory, entry, log } = this.#options;
    this.#lastNumber += 1;
    const name = `p${this.#lastNumber}`;
    const token = randomUUID();
    const listenPath = directory.socketPath(name);
    const jail = this.#jail;
    let launched: WorkerProcess;
    try {
      launched = new WorkerProcess({
        entry,
        arguments: [directory.socketPath(SERVER_SOCKET), listenPath],
        input: token,
        jail,
        log,
      });
    } catch (error) {
      // Out of file descriptors or memory, which may be temporary.
      const startError = startErrorOf(error);
      log.error({ error: startError }, 'a worker process could not be started');
      const exit = { code: null, signal: null, exitReport: undefined, startError };
      this.#onFailed(describeExit(exit), false);
      return;
    }
    launched.name({ process: name });
    // Leave the CPU to running calls.
    if (!this.#isUrgent) launched.prioritise('starting');
    const timers = [
      nodeTimers.after(LOW_PRIORITY_MS_MAX, () => launched.prioritise('full')),
      nodeTimers.after(START_TIMEOUT_MS, () => {
        log.error({ process: name }, 'a worker process was not ready in time');
        launched.kill();
      }),
    ];
    const cancelTimer = (): void => {
      for (const cancel of timers) cancel();
    };
    const isJailed = jail !== undefined;
    const standby: Standby = {
      name,
      token,
      process: launched,
      listenPath,
      isJailed,
      cancelTimer,
      ready: undefined,
    };
    this.#standbys.add(standby);
    const life = this.#follow(standby).finally(() => this.#lives.delete(life));
    this.#lives.add(life);
  }

  async #follow(standby: Standby): Promise<void> {
    const exit = await standby.process.exited;
    standby.cancelTimer();
    await standby.ready?.closed;
    await rm(standby.listenPath, { force: true });
    if (!this.#standbys.delete(standby) || this.#isClosed) return;
    const reason = describeExit(exit);
    this.#options.log.warn({ process: standby.name, reason }, 'a spare worker process ended');
    // Only a process that failed by itself is evidence against the jail. A machine that refuses a start, or
    // kills it for lack of time or memory, would otherwise lose its jail until the server restarts.
    const hadJail = standby.isJailed && exit.startError === undefined && hasCrashed(exit);
    if (standby.ready === undefined) this.#onFailed(reason, hadJail);
    else this.#fill();
  }

  #onFailed(reason: string, hadJail: boolean): void {
    let count = this.#failedStarts?.count ?? 0;
    if (hadJail && !this.#hasJailWorked && this.#options.isJailRequired !== true) {
      if (this.#jail !== undefined) {
        this.#options.log.warn(
          { reason },
          'no worker ever started in the jail: workers run without it',
        );
      }
      this.#jail = undefined;
    } else {
      count += 1;
      this.#failedStarts = { count, reason };
      this.#options.onFailedStarts?.(this.#failedStarts);
    }
    if (count >= STARTS_MAX) {
      const remaining = this.#waiters.filter(({ waitsIndefinitely }) => waitsIndefinitely);
      const others = this.#waiters.filter(({ waitsIndefinitely }) => !waitsIndefinitely);
      this.#waiters.splice(0, this.#waiters.length, ...remaining);
      for (const { taken } of others) taken.reject(new Error(reason));
    }
    this.#cancelRetry ??= nodeTimers.after(restartDelayMs(count === 0 ? 0 : count + 1), () => {
      this.#cancelRetry = undefined;
      this.#fill();
    });
  }
}
