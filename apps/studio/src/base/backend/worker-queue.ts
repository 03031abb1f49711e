/**
 * Gives jobs their turn on one Web Worker, for the Lab and for lessons. The worker starts when it is first
 * needed. If it fails or is ended, the next job gets a new one.
 */
import { fail, type Failure, oneAtATime, type Result } from '@stormglass/core';

export const CANCELLED: Failure = { type: 'cancelled', detail: 'It was stopped.' };

export interface QueuedWorker<Port> {
  readonly port: Port;
  /** Resolves if the worker cannot start or continue. */
  readonly failed: Promise<Failure>;
  readonly terminate: () => void;
}

/** A job's use of the worker. It lasts until the job calls `finish`, or the worker is ended. */
interface Turn<Port, Value> {
  readonly port: Port;
  /** True for a worker's first job, which may have to wait until the worker has loaded. */
  readonly isFirst: boolean;
  readonly finish: (result: Result<Value>) => void;
  /** Aborts at the end of the turn, to remove the job's listeners and timers. */
  readonly ended: AbortSignal;
}

interface JobOptions {
  /** Aborting fails the job with `cancelled` if it still waits for its turn. */
  readonly signal?: AbortSignal | undefined;
  /** The users' code that the job runs. It may change built-ins, so other code gets a new worker. */
  readonly code?: string | undefined;
}

export class WorkerQueue<Port> {
  readonly #startWorker: () => QueuedWorker<Port>;
  readonly #inTurn = oneAtATime();
  #worker: QueuedWorker<Port> | undefined;
  /** The code of the worker's jobs; `undefined` before its first. */
  #code: string | undefined;
  #closeCount = 0;
  #failJob: ((failure: Failure) => void) | undefined;

  constructor(startWorker: () => QueuedWorker<Port>) {
    this.#startWorker = startWorker;
  }

  /** Starts the worker, unless it runs already. */
  prepare(): QueuedWorker<Port> {
    if (this.#worker !== undefined) return this.#worker;
    const worker = this.#startWorker();
    this.#worker = worker;
    void worker.failed.then((failure) => worker === this.#worker && this.terminate(failure));
    return worker;
  }

  /** Ends the worker and fails its current job. */
  terminate(failure = CANCELLED): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#code = undefined;
    this.#failJob?.(failure);
  }

  /** Ends the worker, and cancels its current job and those that wait. */
  close(): void {
    this.#closeCount += 1;
    this.terminate();
  }

  add<Value>(
    job: (turn: Turn<Port, Value>) => void,
    { signal, code = '' }: JobOptions = {},
  ): Promise<Result<Value>> {
    const closeCount = this.#closeCount;
    return this.#inTurn<Result<Value>>(() =>
      signal?.aborted === true || closeCount !== this.#closeCount
        ? fail(CANCELLED)
        : this.#run(job, code),
    );
  }

  #run<Value>(job: (turn: Turn<Port, Value>) => void, code: string): Promise<Result<Value>> {
    if (this.#code !== undefined && this.#code !== code) this.terminate();
    const isFirst = this.#code === undefined;
    this.#code = code;
    const { port } = this.prepare();
    const turn = new AbortController();
    return new Promise<Result<Value>>((finish) => {
      this.#failJob = (failure) => finish(fail(failure));
      job({ port, isFirst, finish, ended: turn.signal });
    }).finally(() => {
      this.#failJob = undefined;
      turn.abort();
    });
  }
}
