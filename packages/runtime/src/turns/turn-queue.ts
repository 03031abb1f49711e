/**
 * The one way in which long work yields to the event loop. A *job* is an iterator, usually a generator,
 * that yields between its steps. No step is ever cut. Once the time slice is over, a job makes only one.
 *
 * An iteration of the loop has at most two slices, however many jobs there are. Jobs that start as their
 * input arrives share the first. Queued jobs share the second, and take turns to begin it.
 *
 * While the rest of each iteration takes long, the second slice is as long. A server would otherwise spend
 * nearly all its time on new requests, and never finish the calls that it has taken.
 *
 * Roles never see this queue, because its slices depend on real time. They use `Timers.inLaterTurn`.
 */

const SLICE_MS = 3;
const SLICE_MS_MAX = 250;

type Job<Result = unknown> = Iterator<unknown, Result>;

/** The globals of Node that the queue runs on. */
export interface EventLoop {
  readonly performance: { readonly now: () => number };
  readonly setImmediate: (callback: () => void) => unknown;
  readonly process: { readonly nextTick: (callback: () => void) => void };
}

const SETTLED = Promise.resolve();

export class TurnQueue {
  static readonly #ofLoop = new WeakMap<EventLoop, TurnQueue>();
  readonly #loop: EventLoop;
  /** The first job begins the next slice. */
  readonly #jobs = new Set<Job>();
  /** `undefined` between two slices. */
  #sliceEndMs: number | undefined;
  #isTurnSet = false;
  /** Since when the next turn waits. The queue's own slice does not count. */
  #waitingSinceMs = 0;
  /** How long the last turn waited for the rest of its iteration. */
  #waitedMs = 0;

  /** The queue of a thread, given its `globalThis`. All packages get the same one. */
  static of(loop: EventLoop): TurnQueue {
    const queue = TurnQueue.#ofLoop.get(loop) ?? new TurnQueue(loop);
    TurnQueue.#ofLoop.set(loop, queue);
    return queue;
  }

  private constructor(loop: EventLoop) {
    this.#loop = loop;
  }

  /** Whether long work must yield now. Begins a slice if none has begun. */
  isSliceOver(): boolean {
    const endMs = this.#beginSlice();
    return this.#loop.performance.now() >= endMs;
  }

  /** Runs the job's first step now, and more while the slice lasts. Queues the rest. */
  start(job: Job): void {
    this.#beginSlice();
    let isDone = false;
    try {
      do isDone = job.next().done === true;
      while (!isDone && !this.isSliceOver());
    } finally {
      if (!isDone) this.add(job);
    }
  }

  /** Queues the job behind the others. No step runs inside this call. */
  add(job: Job): void {
    this.#jobs.add(job);
    this.#setTurn();
  }

  /** Starts the job, and resolves with its result. Rejects if a step throws. */
  finish<Result>(job: Generator<unknown, Result>): Promise<Result> {
    return new Promise((resolve, reject) => this.start(reporting(job, resolve, reject)));
  }

  /**
   * Resolves in the caller's turn. A loop with `await` calls this when the slice is over: a promise that is
   * resolved from memory lets no other request in.
   */
  nextTurn(): Promise<void> {
    return new Promise((resolve) => this.add({ next: () => ({ done: true, value: resolve() }) }));
  }

  #beginSlice(): number {
    // The queue's turn ends the slice, even if there is no job.
    if (this.#sliceEndMs === undefined) this.#setTurn();
    return (this.#sliceEndMs ??= this.#loop.performance.now() + SLICE_MS);
  }

  #setTurn(): void {
    if (this.#isTurnSet) return;
    this.#isTurnSet = true;
    this.#waitingSinceMs = this.#loop.performance.now();
    this.#loop.setImmediate(this.#onTurn);
  }

  readonly #onTurn = (): void => {
    const nowMs = this.#loop.performance.now();
    const waitedMs = nowMs - this.#waitingSinceMs;
    // The shorter of two waits, so that one pause does not cause another.
    const sliceMs = Math.max(SLICE_MS, Math.min(waitedMs, this.#waitedMs, SLICE_MS_MAX));
    this.#isTurnSet = false;
    this.#waitedMs = waitedMs;
    this.#sliceEndMs = nowMs + sliceMs;
    const due = [...this.#jobs];
    const [first] = due;
    // The next slice begins with another job.
    if (first !== undefined && this.#jobs.delete(first)) this.#jobs.add(first);
    this.#runNext(due.values());
  };

  #runNext(due: Iterator<Job, undefined>): void {
    const job = due.next().value;
    if (job !== undefined) {
      this.#step(job, due);
      return;
    }
    this.#sliceEndMs = undefined;
    this.#waitingSinceMs = this.#loop.performance.now();
    if (this.#jobs.size > 0) this.#setTurn();
  }

  #step(job: Job, due: Iterator<Job, undefined>): void {
    // Set first, so that the queue continues if the step throws.
    this.#afterContinuations(() => {
      if (this.#jobs.has(job) && !this.isSliceOver()) this.#step(job, due);
      else this.#runNext(due);
    });
    if (job.next().done === true) this.#jobs.delete(job);
  }

  /**
   * Calls back when no promise continuation is left, so that those of a step count towards its slice. Node
   * runs a tick that a microtask has queued only after all other microtasks.
   */
  #afterContinuations(callback: () => void): void {
    void SETTLED.then(() => this.#loop.process.nextTick(callback));
  }
}

function* reporting<Result>(
  job: Generator<unknown, Result>,
  resolve: (result: Result) => void,
  reject: (error: unknown) => void,
): Generator {
  try {
    resolve(yield* job);
  } catch (error) {
    reject(error);
  }
}

/** Actions that run in their order and never inside each other. Together they are one job of the queue. */
export class Lane {
  readonly #queue: TurnQueue;
  /** A queue of two stacks: `shift` takes linear time on a long array. */
  readonly #added: (() => void)[] = [];
  #reversed: (() => void)[] = [];
  #isInAction = false;

  constructor(queue: TurnQueue) {
    this.#queue = queue;
  }

  /** Runs the action now if the lane is idle, and otherwise behind the others. */
  readonly run = (action: () => void): void => {
    if (this.#isEmpty) this.advance(action);
    else this.add(action);
  };

  /**
   * Adds the action, and runs the oldest one now even if the slice is over. That is back-pressure: a thread
   * that only queued what arrives could take in work faster than it does it.
   */
  readonly advance = (action: () => void): void => {
    this.#added.push(action);
    if (!this.#isInAction) this.#queue.start(this.#job);
  };

  /** Runs the action in a later turn, behind the others. */
  readonly add = (action: () => void): void => {
    this.#added.push(action);
    if (!this.#isInAction) this.#queue.add(this.#job);
  };

  get #isEmpty(): boolean {
    return this.#reversed.length + this.#added.length === 0;
  }

  /** Not a generator, which would end with the first action that throws. */
  readonly #job: Job = {
    next: () => {
      if (this.#reversed.length === 0) this.#reversed = this.#added.splice(0).toReversed();
      this.#isInAction = true;
      try {
        this.#reversed.pop()?.();
      } finally {
        this.#isInAction = false;
      }
      return { done: this.#isEmpty, value: undefined };
    },
  };
}
