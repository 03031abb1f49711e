/**
 * The single mechanism by which long work yields to the event loop. A *job* is an iterator, usually a
 * generator, that yields between its steps. A step is never interrupted. Once the time slice is over, a job
 * runs only one step.
 *
 * One iteration of the event loop has at most two slices, no matter how many jobs there are. Jobs that start
 * when their input arrives share the first slice. Queued jobs share the second, and take turns going first.
 *
 * While the rest of each iteration takes a long time, the second slice grows to match it. Otherwise a server
 * would spend nearly all its time on new requests, and never finish the calls that it has accepted.
 *
 * Roles never use this queue directly, because its slices depend on real time. They use `Timers.inLaterTurn`.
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
  /** The queued jobs. The first job goes first in the next slice. */
  readonly #jobs = new Set<Job>();
  /** `undefined` between two slices. */
  #sliceEndMs: number | undefined;
  #isTurnSet = false;
  /** When the queue began waiting for its next turn. The queue's own slice is not counted. */
  #waitingSinceMs = 0;
  /** How long the queue's last turn had to wait for the rest of its event-loop iteration. */
  #waitedMs = 0;

  /** Returns a thread's queue, given its `globalThis`. All packages share the same queue. */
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
   * Resolves when the queue reaches the caller. A loop that uses `await` calls this when the slice is over,
   * because awaiting an already resolved promise does not let other requests run.
   */
  nextTurn(): Promise<void> {
    return new Promise((resolve) => this.add({ next: () => ({ done: true, value: resolve() }) }));
  }

  #beginSlice(): number {
    // Schedule the queue's turn even if there is no job, because that is what ends the slice.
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
    // Use the shorter of the last two waits, so that a single long pause does not cause another.
    const sliceMs = Math.max(SLICE_MS, Math.min(waitedMs, this.#waitedMs, SLICE_MS_MAX));
    this.#isTurnSet = false;
    this.#waitedMs = waitedMs;
    this.#sliceEndMs = nowMs + sliceMs;
    const due = [...this.#jobs];
    const [first] = due;
    // Rotate the jobs, so that a different job goes first in the next slice.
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
   * Calls back when no promise continuations are left, so that a step's continuations count against its
   * slice. This works because Node runs a tick queued by a microtask only after all other microtasks.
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

/** Runs actions in order and never re-entrantly. Together, the actions form one job of the queue. */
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
   * Adds the action, and runs the oldest action now even if the slice is over. This provides back-pressure: a
   * thread that only queued incoming work could accept work faster than it completes it.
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

  /** This is not a generator, because a generator would end at the first action that throws. */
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
