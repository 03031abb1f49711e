/**
 * Runs potentially long tasks on worker threads. A task that times out or crashes ends only its thread.
 *
 * Unlike in the common pool libraries, the time limit starts when a thread takes the task, so that time
 * spent queued behind other callers' tasks does not count.
 */
import { type ResourceLimits, type Transferable, Worker } from 'node:worker_threads';

/** A thread without work ends after this time. */
const IDLE_MS = 30_000;
/** Keeps the looks at a thread's CPU time few as it nears its limit. */
const LOOK_LATER_MS = 100;

export interface ThreadPoolOptions {
  /** A module that calls `answerTasks`. */
  readonly entry: URL;
  readonly threadsMax: number;
  readonly timeLimitMs: number;
  /** If set, the time limit counts the thread's CPU time, and this bounds the time on the clock. */
  readonly waitMsMax?: number;
  readonly resourceLimits?: ResourceLimits | undefined;
}

export type TaskOutcome<Output> =
  | { readonly ok: true; readonly answer: Output }
  | { readonly ok: false; readonly reason: 'time-limit' }
  /** `waitMsMax` has passed while the host was too busy to give the task its CPU time. */
  | { readonly ok: false; readonly reason: 'starved' }
  /** The task threw, or exhausted its thread's memory or stack. */
  | { readonly ok: false; readonly reason: 'thread-ended'; readonly error: unknown };

interface Pending<Task, Output> {
  readonly task: Task;
  readonly transfer: readonly Transferable[];
  readonly resolve: (outcome: TaskOutcome<Output>) => void;
}

interface Thread<Task, Output> {
  readonly worker: Worker;
  /** The running task; `undefined` while the thread is starting or idle. */
  pending: Pending<Task, Output> | undefined;
  timer: NodeJS.Timeout | undefined;
}

/** The CPU time of a thread so far; 0 once it has ended. */
const cpuMsOf = (worker: Worker): Promise<number> =>
  worker.cpuUsage().then(
    ({ user, system }) => (user + system) / 1_000,
    () => 0,
  );

export class ThreadPool<Task, Output> {
  readonly #options: ThreadPoolOptions;
  readonly #threads = new Set<Thread<Task, Output>>();
  readonly #idle: Thread<Task, Output>[] = [];
  readonly #waiting: Pending<Task, Output>[] = [];

  constructor(options: ThreadPoolOptions) {
    this.#options = options;
  }

  /** @param transfer the parts of the task to transfer instead of copying */
  run(task: Task, transfer: readonly Transferable[] = []): Promise<TaskOutcome<Output>> {
    return new Promise((resolve) => {
      this.#waiting.push({ task, transfer, resolve });
      const thread = this.#idle.pop();
      if (thread !== undefined) this.#takeNext(thread);
      else if (this.#threads.size < this.#options.threadsMax) this.#start();
    });
  }

  #start(): void {
    const { entry, resourceLimits } = this.#options;
    const worker = new Worker(entry, {
      execArgv: ['--disable-warning=ExperimentalWarning'],
      ...(resourceLimits === undefined ? {} : { resourceLimits }),
    });
    const thread: Thread<Task, Output> = { worker, pending: undefined, timer: undefined };
    this.#threads.add(thread);
    // The first message signals that the module has loaded; each later one is a task's result.
    worker.once('message', () => {
      worker.on('message', (answer: Output) => {
        this.#settle(thread, { ok: true, answer });
        this.#takeNext(thread);
      });
      this.#takeNext(thread);
    });
    worker.on('error', (error) => {
      this.#end(thread, { ok: false, reason: 'thread-ended', error });
    });
  }

  #takeNext(thread: Thread<Task, Output>): void {
    const next = this.#waiting.shift();
    if (next === undefined) {
      this.#idle.push(thread);
      thread.worker.unref();
      thread.timer = setTimeout(() => {
        this.#end(thread, undefined);
      }, IDLE_MS).unref();
      return;
    }
    clearTimeout(thread.timer);
    thread.pending = next;
    this.#limitTime(thread);
    thread.worker.ref();
    thread.worker.postMessage(next.task, next.transfer);
  }

  #limitTime(thread: Thread<Task, Output>): void {
    const { timeLimitMs, waitMsMax } = this.#options;
    const { worker, pending } = thread;
    const giveUpMs = performance.now() + (waitMsMax ?? 0);
    const before = waitMsMax === undefined ? undefined : cpuMsOf(worker);
    const look = async (): Promise<void> => {
      const usedMs = before === undefined ? timeLimitMs : (await cpuMsOf(worker)) - (await before);
      if (thread.pending !== pending) return;
      if (usedMs >= timeLimitMs) this.#end(thread, { ok: false, reason: 'time-limit' });
      else if (performance.now() >= giveUpMs) this.#end(thread, { ok: false, reason: 'starved' });
      else thread.timer = setTimeout(() => void look(), timeLimitMs - usedMs + LOOK_LATER_MS);
    };
    thread.timer = setTimeout(() => void look(), timeLimitMs);
  }

  #settle(thread: Thread<Task, Output>, outcome: TaskOutcome<Output>): void {
    clearTimeout(thread.timer);
    thread.pending?.resolve(outcome);
    thread.pending = undefined;
  }

  #end(thread: Thread<Task, Output>, outcome: TaskOutcome<Output> | undefined): void {
    if (!this.#threads.delete(thread)) return;
    const place = this.#idle.indexOf(thread);
    if (place >= 0) this.#idle.splice(place, 1);
    if (outcome === undefined) clearTimeout(thread.timer);
    else if (thread.pending !== undefined) this.#settle(thread, outcome);
    // The only thread failed before taking a task. Fail a queued task, or restarts would never end.
    else if (this.#threads.size === 0) this.#waiting.shift()?.resolve(outcome);
    void thread.worker.terminate();
    if (this.#waiting.length > 0) this.#start();
  }
}
