/**
 * Decides which queued run starts next. Each function and DAG has its own FIFO queue, called a line. The line
 * with the fewest running runs goes first, so one job's backlog does not block other jobs.
 */
import { type InvocationId, MAIN_SPACE, type SpaceId } from '@stormglass/core';
import { INVOCATIONS_MAX, lengthOfGiven } from '@stormglass/runtime';
import { repeat, type Scope } from '../service/repeat.ts';
import type { Schedulers } from './assigner.ts';
import { lengthOfArguments } from './invocation-record.ts';
import { lineOfRun, linesOf, type Run } from './run.ts';

/** The limits of the queue. The simulator picks small values at random. */
export interface QueueBudgets {
  /** The queue is full when this many runs are held, queued or paused. */
  readonly waitingMax: number;
  /** The queue is also full when their arguments and given outcomes have this many characters. */
  readonly charactersMax: number;
  /** While this many runs wait in a line, its suspended runs stay suspended even if they are due. */
  readonly wokenMax: number;
  /** With this many runs waiting for one key of a limit, a request for it is refused. */
  readonly heldMax: number;
}

const QUEUE_BUDGETS: QueueBudgets = {
  waitingMax: 10_000,
  charactersMax: 256 * 1024 * 1024,
  wokenMax: 2_000,
  heldMax: 1_000,
};

/** A full queue may grow to twice its size for lines that use less than this share of both limits. */
const SMALL_SHARE = 1 / 100;

const WAITING = new Set<Run['state']['status']>(['on-hold', 'held', 'queued', 'paused']);

interface Load {
  /** Held, queued and paused runs, and those on hold. */
  waiting: number;
  held: number;
  onHold: number;
  characters: number;
  running: number;
}

interface Line extends Load {
  readonly name: string;
  readonly queued: Set<InvocationId>;
}

export interface DispatchDependencies {
  readonly space: SpaceId;
  readonly scope: Scope;
  readonly schedulers: Schedulers;
  /** How many invocations a scheduler takes at a time. */
  readonly capacity?: number | undefined;
  readonly budgets?: QueueBudgets | undefined;
}

export class Dispatch {
  readonly budgets: QueueBudgets;
  readonly #deps: DispatchDependencies;
  readonly #start: (id: InvocationId) => Promise<void>;
  /** The line that has waited longest for a turn comes first. */
  readonly #lines = new Map<string, Line>();
  readonly #all: Load = { waiting: 0, held: 0, onHold: 0, characters: 0, running: 0 };
  #isRetrying = false;

  /** @param start resolves when the run has left its scheduler, and never rejects */
  constructor(deps: DispatchDependencies, start: (id: InvocationId) => Promise<void>) {
    this.budgets = deps.budgets ?? QUEUE_BUDGETS;
    this.#deps = deps;
    this.#start = start;
  }

  /** The waiting runs, except those blocked by a limit or a hold, which more machines would not help. */
  get waiting(): number {
    return this.#all.waiting - this.#all.held - this.#all.onHold;
  }

  get held(): number {
    return this.#all.held;
  }

  get isFull(): boolean {
    return this.#exceeds(this.#all, 1);
  }

  /** The held, queued and paused runs, and the characters of their values. */
  get load(): Readonly<Pick<Load, 'waiting' | 'characters'>> {
    return this.#all;
  }

  /** The held runs of the function or DAG with this id. */
  heldOf(id: string): number {
    return linesOf({ id }).reduce((sum, name) => sum + (this.#lines.get(name)?.held ?? 0), 0);
  }

  /** Whether the line takes a new run. */
  admits(name: string): boolean {
    const line = this.#lines.get(name);
    return (
      !this.isFull || !(this.#exceeds(this.#all, 2) || (line && this.#exceeds(line, SMALL_SHARE)))
    );
  }

  /** Whether the line has room for a suspended run to wake up. */
  readonly hasRoom = (name: string): boolean => {
    const { waiting = 0, held = 0 } = this.#lines.get(name) ?? {};
    // Also allow it if only held runs fill the queue, because they may be waiting for this very run.
    return (
      waiting - held < this.budgets.wokenMax && (this.admits(name) || waiting + this.waiting === 0)
    );
  };

  /** Call with each change of a run. */
  follow(before: Run | undefined, after: Run | undefined): void {
    const isSame = before?.state.status === after?.state.status;
    // Recount after a move, which may change the run's values. A queued run cannot be moved.
    if (isSame && before?.saved.moves === after?.saved.moves) return;
    this.#count(before, -1);
    this.#count(after, 1);
  }

  /** Starts queued runs while there is room. Call it whenever a run is queued, or any invocation ends. */
  startQueued(): void {
    if (this.#startWhileRoom() || this.#isRetrying) return;
    // Poll a full scheduler, because this queue is not notified when the runs of other spaces end.
    void repeat(this.#deps.scope, () => {
      this.#isRetrying = !this.#startWhileRoom();
      return this.#isRetrying ? undefined : true;
    });
  }

  #exceeds({ waiting, characters }: Load, share: number): boolean {
    const { waitingMax, charactersMax } = this.budgets;
    return waiting >= waitingMax * share || characters >= charactersMax * share;
  }

  #count(run: Run | undefined, sign: 1 | -1): void {
    const status = run?.state.status;
    if (run === undefined || !WAITING.has(run.state.status)) return;
    const name = lineOfRun(run);
    const line = this.#lines.get(name) ?? {
      ...{ name, queued: new Set<InvocationId>() },
      ...{ waiting: 0, held: 0, onHold: 0, characters: 0, running: 0 },
    };
    const { id, request } = run.saved;
    const given = request?.given === undefined ? 0 : lengthOfGiven(request.given);
    const characters = lengthOfArguments(request?.arguments) + given;
    for (const load of [line, this.#all]) {
      load.waiting += sign;
      if (status === 'held') load.held += sign;
      if (status === 'on-hold') load.onHold += sign;
      load.characters += sign * characters;
    }
    if (status === 'queued' && sign > 0) line.queued.add(id);
    else line.queued.delete(id);
    this.#keep(line);
  }

  #keep(line: Line): void {
    if (line.waiting + line.running > 0) this.#lines.set(line.name, line);
    else this.#lines.delete(line.name);
  }

  /** Returns false if a run has to wait because no scheduler has room. */
  #startWhileRoom(): boolean {
    const { scope, schedulers } = this.#deps;
    while (this.waiting > 0 && !scope.signal.aborted) {
      const line = this.#nextLane();
      const [id] = line?.queued ?? [];
      if (line === undefined || id === undefined || !this.#hasPlace(line)) return true;
      if (!schedulers.hasRoom()) return false;
      line.queued.delete(id);
      this.#lines.delete(line.name);
      this.#occupy(line, 1);
      void this.#start(id).then(() => {
        this.#occupy(line, -1);
        this.startQueued();
      });
    }
    return true;
  }

  #nextLane(): Line | undefined {
    let next: Line | undefined;
    for (const line of this.#lines.values()) {
      if (line.queued.size > 0 && line.running < (next?.running ?? Infinity)) next = line;
      if (next?.running === 0) break;
    }
    return next;
  }

  /**
   * The queue normally uses half of the capacity, so that synchronous callers are still served. Long runs may
   * occupy all of that half, so a line with almost no running runs may start one until three quarters of the
   * capacity are in use.
   */
  #hasPlace(line: Line): boolean {
    const { space, schedulers, capacity = INVOCATIONS_MAX } = this.#deps;
    if (space !== MAIN_SPACE) return this.#all.running < 1;
    const all = capacity * schedulers.count();
    return this.#all.running < all * (line.running < all * SMALL_SHARE ? 3 / 4 : 1 / 2);
  }

  #occupy(line: Line, change: 1 | -1): void {
    line.running += change;
    this.#all.running += change;
    this.#keep(line);
  }
}
