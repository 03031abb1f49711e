/**
 * Sends requests to one worker, one at a time. The worker runs strangers' code, so every reply is
 * validated, and a worker that hangs or sends nonsense is replaced.
 */
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import type * as z from 'zod';
import type { ClosedWorker } from './closed-frame.ts';
import {
  HEARTBEAT_MS,
  REPLY_LENGTH_MAX,
  STOP,
  type UserCode,
  workerReply,
  type WorkerRequest,
} from './messages.ts';

const DETAIL_LENGTH_MAX = 2_000;
const SILENCE_MS_MAX = 4_000;
/** A worker that stops in time is kept, because a new one is slow until its code is optimised. */
const STOP_MS_MAX = 500;
/** Includes loading the frame. */
const START_MS_MAX = 60_000;

const CANCELLED: Failure = { type: 'cancelled', detail: 'It was stopped.' };
const NOT_STARTED: Failure = {
  type: 'unavailable',
  detail:
    'The Lab could not load its simulator, lab-frame.html. Check the connection and try again.',
};
const INVALID: Failure = {
  type: 'internal',
  detail:
    'The simulator’s answer is not valid. The code of this Lab may have changed a built-in object.',
};

function endlessFailure(code: UserCode | undefined): Failure {
  const stopped = `computed for ${SILENCE_MS_MAX / 1_000} s without a pause and was stopped.`;
  if (code === undefined) return { type: 'timeout', detail: `The simulator ${stopped}` };
  const detail = `${stopped} Look for an endless loop.`;
  return code.kind === 'rule'
    ? { type: 'timeout', detail: `The rule ${detail}` }
    : { type: 'timeout', detail: `The function ${code.name} ${detail}`, function: code.name };
}

function parseReply(data: unknown) {
  if (typeof data !== 'string' || data.length > REPLY_LENGTH_MAX) return undefined;
  try {
    return workerReply.parse(JSON.parse(data));
  } catch {
    return undefined;
  }
}

export interface RequestControls<Value> {
  /** Aborting fails the request with `cancelled`. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((value: Value) => void) | undefined;
}

export class WorkerQueue {
  readonly #startWorker: () => ClosedWorker;
  #worker: ClosedWorker | undefined;
  /** The functions that the worker has run. They may have changed its built-ins, so others get a new one. */
  #sources: string | undefined;
  #closeCount = 0;
  #last: Promise<unknown> = Promise.resolve();
  #failRequest: ((failure: Failure) => void) | undefined;

  constructor(startWorker: () => ClosedWorker) {
    this.#startWorker = startWorker;
  }

  /** Starts the worker, unless it runs already. */
  prepare(): ClosedWorker {
    if (this.#worker !== undefined) return this.#worker;
    const worker = this.#startWorker();
    this.#worker = worker;
    void worker.failed.then(() => worker === this.#worker && this.terminate(NOT_STARTED));
    return worker;
  }

  /** Ends the worker and fails its current request. The next request starts another worker. */
  terminate(failure = CANCELLED): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#sources = undefined;
    this.#failRequest?.(failure);
  }

  /** Ends the worker, and cancels its current request and those that wait. */
  close(): void {
    this.#closeCount += 1;
    this.terminate();
  }

  /** `schema` describes both progress and the result. */
  request<Value>(
    request: WorkerRequest,
    schema: z.ZodType<Value>,
    controls: RequestControls<Value> = {},
  ): Promise<Result<Value>> {
    const closeCount = this.#closeCount;
    const result = this.#last.then(() =>
      controls.signal?.aborted === true || closeCount !== this.#closeCount
        ? fail(CANCELLED)
        : this.#send(request, schema, controls),
    );
    this.#last = result.catch(() => undefined);
    return result;
  }

  async #send<Value>(
    request: WorkerRequest,
    schema: z.ZodType<Value>,
    { signal, onProgress }: RequestControls<Value>,
  ): Promise<Result<Value>> {
    const sources = JSON.stringify(request.experiment.functions);
    if (this.#sources !== undefined && this.#sources !== sources) this.terminate();
    let leftMs = this.#sources === undefined ? START_MS_MAX : SILENCE_MS_MAX;
    let code: UserCode | undefined;
    this.#sources = sources;
    const { port } = this.prepare();
    port.postMessage(request);

    const { promise, resolve } = Promise.withResolvers<Result<Value>>();
    const receive = ({ data }: MessageEvent<unknown>): void => {
      const reply = parseReply(data);
      leftMs = SILENCE_MS_MAX;
      if (reply === undefined) this.terminate(INVALID);
      else if (reply.type === 'alive') code = undefined;
      else if (reply.type === 'entering') code = reply.code;
      else if (reply.type === 'failed')
        resolve(
          fail({ type: 'invalid-request', detail: reply.detail.slice(0, DETAIL_LENGTH_MAX) }),
        );
      else {
        const value = schema.safeParse(reply.value);
        if (!value.success) this.terminate(INVALID);
        else if (reply.type === 'done') resolve(succeed(value.data));
        else if (signal?.aborted !== true) onProgress?.(value.data);
      }
    };
    // Counts ticks instead of reading the clock, so that a page that was suspended blames nobody.
    const watchdog = setInterval(() => {
      leftMs -= HEARTBEAT_MS;
      if (leftMs <= 0) this.terminate(endlessFailure(code));
    }, HEARTBEAT_MS);
    const ended = new AbortController();
    this.#failRequest = (failure) => resolve(fail(failure));
    let stopTimer: ReturnType<typeof setTimeout> | undefined;
    const stop = (): void => {
      port.postMessage(STOP);
      stopTimer = setTimeout(() => this.terminate(), STOP_MS_MAX);
    };
    signal?.addEventListener('abort', stop, { signal: ended.signal });
    port.addEventListener('message', receive, { signal: ended.signal });
    port.start();

    const result = await promise;
    this.#failRequest = undefined;
    clearInterval(watchdog);
    clearTimeout(stopTimer);
    ended.abort();
    return signal?.aborted === true ? fail(CANCELLED) : result;
  }
}
