/**
 * Worker processes that are ready and belong to no worker yet. Starting one takes a second of a core;
 * so some stand by as spares, and whoever needs a process has it at once. A new spare starts after that.
 */
import type { FailedStarts, SpareStatus } from '@stormglass/contract';
import type { LinkFrame } from '@stormglass/runtime';
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import type { Jail } from './jail.ts';
import type { Log } from '../log.ts';
import { nodeTimers } from '../node-timers.ts';
import { restartDelayMs } from './restart-delay.ts';
import { SERVER_SOCKET, type SocketDirectory } from '../links/socket-directory.ts';
import type { SocketLink } from '../links/socket-link.ts';
import type { Guest } from './worker-door.ts';
import { describeExit, startErrorOf } from './worker-exit.ts';
import { WorkerProcess } from './worker-process.ts';

const START_TIMEOUT_MS = 30_000;
/** One that is not ready by then, as others have the cores, gets as much of them as they do. */
const LEAVING_CORES_MS = 5_000;
/** After the first processes were begun: by then they have started, and the first calls have the cores. */
const FIRST_SPARE_MS = 2_000;
/** Whoever waits for its first process is told after this many failed starts in a row. */
const STARTS_MAX = 3;

export interface ProcessPoolOptions {
  /** The module that a worker process runs. */
  readonly entry: string;
  readonly directory: SocketDirectory;
  readonly jail: Jail | undefined;
  /** How many processes stand by. */
  readonly spares: number;
  readonly log: Log;
  /** After every start; with `undefined` when it went well. */
  readonly onFailedStarts?: ((failed: FailedStarts | undefined) => void) | undefined;
}

/** A process that said `ready`. Whoever takes it sets the listeners. */
export interface ReadyProcess {
  readonly process: WorkerProcess;
  readonly link: SocketLink;
  /** Where it listens for other workers. */
  readonly listenPath: string;
  readonly isJailed: boolean;
  /** Resolves when the link is closed and all that came over it was read. */
  readonly closed: Promise<void>;
  received: (frame: LinkFrame) => void;
  onClosed: (reason: string) => void;
}

/** Started, and taken by nobody. */
interface Standby {
  readonly name: string;
  readonly token: string;
  readonly process: WorkerProcess;
  readonly listenPath: string;
  readonly isJailed: boolean;
  readonly cancelTimer: () => void;
  ready: ReadyProcess | undefined;
}

interface Taker {
  readonly taken: PromiseWithResolvers<ReadyProcess>;
  /** It waits for as long as it takes. */
  readonly isPatient: boolean;
  /** Calls may have nowhere to go without it: processes start as fast as they can. */
  readonly isUrgent: boolean;
}

export class ProcessPool {
  readonly #options: ProcessPoolOptions;
  readonly #standbys = new Set<Standby>();
  readonly #takers: Taker[] = [];
  /** Of those who took one, or wait for one. */
  #isNewestUrgent = true;
  /** One for every process that lives: resolves when it has ended. */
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

  /** Called first, if at all: starts as many processes as are going to be taken at once. */
  begin(count: number): void {
    this.#spares = 0;
    this.#cancelSpares = nodeTimers.after(FIRST_SPARE_MS, () => {
      this.#spares = this.#options.spares;
      this.#fill();
    });
    for (let started = 0; started < count; started += 1) this.#start();
  }

  /**
   * Resolves at once while a spare is ready. Rejects with the reason when none can be started, unless
   * the caller is patient.
   */
  take(wish: Pick<Taker, 'isPatient' | 'isUrgent'>): Promise<ReadyProcess> {
    const taker = { ...wish, taken: Promise.withResolvers<ReadyProcess>() };
    this.#takers.push(taker);
    this.#isNewestUrgent = taker.isUrgent;
    this.#serve();
    return taker.taken.promise;
  }

  /** It was taken, and nobody needs it after all. */
  putBack(ready: ReadyProcess): void {
    ready.process.kill();
  }

  spares(): readonly SpareStatus[] {
    return [...this.#standbys].map(({ name, process, isJailed, ready }) => ({
      id: name,
      pid: process.pid,
      state: ready === undefined ? 'starting' : 'ready',
      jailed: isJailed,
    }));
  }

  /** `undefined` when the newest start went well. */
  failedStarts(): FailedStarts | undefined {
    return this.#failedStarts;
  }

  /** The process with this token is ready; `undefined` when there is none. */
  admit(token: string, link: SocketLink): Guest | undefined {
    const standby = [...this.#standbys].find((one) => one.token === token);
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
      received: ({ type }) => link.close(`A spare must not say ${type}`),
      onClosed: () => process.kill(),
    };
    standby.ready = ready;
    process.prioritise('full');
    this.#serve();
    return {
      received: (frame) => ready.received(frame),
      closed: (reason) => {
        ready.onClosed(reason);
        closed.resolve();
      },
    };
  }

  /** Ends the spares; resolves when those that were taken have ended, too. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cancelRetry?.();
    this.#cancelSpares?.();
    for (const { taken } of this.#takers.splice(0)) taken.reject(new Error('The server stops'));
    for (const { process, cancelTimer } of this.#standbys) {
      cancelTimer();
      process.kill();
    }
    await Promise.all(this.#lives);
  }

  #serve(): void {
    for (const standby of this.#standbys) {
      if (this.#takers.length === 0) break;
      if (standby.ready?.link.isOpen !== true) continue;
      this.#standbys.delete(standby);
      this.#takers.shift()?.taken.resolve(standby.ready);
    }
    this.#fill();
  }

  /** Spares start when nobody waits: a start takes time from the one that is waited for. */
  #fill(): void {
    if (this.#isClosed || this.#cancelRetry !== undefined) return;
    const wanted = this.#takers.length > 0 ? this.#takers.length : this.#spares;
    for (let missing = wanted - this.#standbys.size; missing > 0; missing -= 1) this.#start();
    if (!this.#isUrgent) return;
    for (const { process } of this.#standbys) process.prioritise('full');
  }

  /** False where calls compute for long, which is what further workers are for. */
  get #isUrgent(): boolean {
    return this.#isNewestUrgent || this.#takers.some(({ isUrgent }) => isUrgent);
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
      // No file descriptor or no memory is left: there may be some later.
      const startError = startErrorOf(error);
      log.error({ error: startError }, 'a worker process could not be started');
      const exit = { code: null, signal: null, lastWords: undefined, startError };
      this.#onFailed(describeExit(exit), false);
      return;
    }
    launched.name({ process: name });
    // It takes a second of a core, which short calls need more.
    if (!this.#isUrgent) launched.prioritise('starting');
    const timers = [
      nodeTimers.after(LEAVING_CORES_MS, () => launched.prioritise('full')),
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
    // The jail is not to blame for a process that the system did not start.
    const hadJail = standby.isJailed && exit.startError === undefined;
    if (standby.ready === undefined) this.#onFailed(reason, hadJail);
    else this.#fill();
  }

  #onFailed(reason: string, hadJail: boolean): void {
    let count = this.#failedStarts?.count ?? 0;
    if (hadJail && !this.#hasJailWorked) {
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
      const patient = this.#takers.filter(({ isPatient }) => isPatient);
      const others = this.#takers.filter(({ isPatient }) => !isPatient);
      this.#takers.splice(0, this.#takers.length, ...patient);
      for (const { taken } of others) taken.reject(new Error(reason));
    }
    this.#cancelRetry ??= nodeTimers.after(restartDelayMs(count === 0 ? 0 : count + 1), () => {
      this.#cancelRetry = undefined;
      this.#fill();
    });
  }
}
