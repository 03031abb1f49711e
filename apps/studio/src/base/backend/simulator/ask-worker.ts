/**
 * Sends a request to a simulator worker. The worker runs strangers' code, so every reply is
 * validated, and a worker that hangs or sends nonsense is replaced.
 */
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import type * as z from 'zod';
import { CANCELLED, type WorkerQueue } from '../worker-queue.ts';
import { measureCpuShare } from './cpu-share.ts';
import {
  HEARTBEAT_MS,
  REPLY_LENGTH_MAX,
  STOP,
  type UserCode,
  workerReply,
  type WorkerRequest,
} from './messages.ts';

const DETAIL_LENGTH_MAX = 2_000;
/** Estimated CPU time, so that a busy computer calls no function endless. */
const SILENCE_MS_MAX = 4_000;
/** The estimate holds up the page, so it begins after this much silence. */
const UNMEASURED_MS = 1_000;
/** The longest silence on the clock. */
const WAIT_MS_MAX = 30_000;
/** A worker that stops in time is kept, because a new one is slow until its code is optimised. */
const STOP_MS_MAX = 500;
/** Includes loading the frame. */
const START_MS_MAX = 60_000;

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

function starvedFailure(code: UserCode | undefined): Failure {
  const subject = code?.kind === 'function' ? `function ${code.name}` : (code?.kind ?? 'simulator');
  const detail = `The ${subject} did not finish in ${WAIT_MS_MAX / 1_000} s, while this computer was busy. Try again.`;
  return { type: 'overloaded', detail };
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
  readonly cpuShare?: () => number;
}

/** `schema` describes both progress and the result. */
export async function askWorker<Value>(
  queue: WorkerQueue<MessagePort>,
  request: WorkerRequest,
  schema: z.ZodType<Value>,
  { signal, onProgress, cpuShare = measureCpuShare }: RequestControls<Value> = {},
): Promise<Result<Value>> {
  const result = await queue.add<Value>(
    ({ port, isFirst, finish, ended }) => {
      let silentMs = isFirst ? SILENCE_MS_MAX - START_MS_MAX : 0;
      let computedMs = silentMs;
      let code: UserCode | undefined;
      port.postMessage(request);

      const receive = ({ data }: MessageEvent<unknown>): void => {
        const reply = parseReply(data);
        [silentMs, computedMs] = [0, 0];
        if (reply === undefined) queue.terminate(INVALID);
        else if (reply.type === 'alive') code = undefined;
        else if (reply.type === 'entering') code = reply.code;
        else if (reply.type === 'failed')
          finish(
            fail({ type: 'invalid-request', detail: reply.detail.slice(0, DETAIL_LENGTH_MAX) }),
          );
        else {
          const value = schema.safeParse(reply.value);
          if (!value.success) queue.terminate(INVALID);
          else if (reply.type === 'done') finish(succeed(value.data));
          else if (signal?.aborted !== true) onProgress?.(value.data);
        }
      };
      // Counts ticks instead of reading the clock, so that a page that was suspended blames nobody.
      const watchdog = setInterval(() => {
        silentMs += HEARTBEAT_MS;
        computedMs += HEARTBEAT_MS * (silentMs > UNMEASURED_MS ? cpuShare() : 1);
        if (computedMs >= SILENCE_MS_MAX) queue.terminate(endlessFailure(code));
        else if (silentMs >= WAIT_MS_MAX) queue.terminate(starvedFailure(code));
      }, HEARTBEAT_MS);
      let stopTimer: ReturnType<typeof setTimeout> | undefined;
      const stop = (): void => {
        port.postMessage(STOP);
        stopTimer = setTimeout(() => queue.terminate(), STOP_MS_MAX);
      };
      ended.addEventListener('abort', () => {
        clearInterval(watchdog);
        clearTimeout(stopTimer);
      });
      signal?.addEventListener('abort', stop, { signal: ended });
      port.addEventListener('message', receive, { signal: ended });
      port.start();
    },
    { signal, code: JSON.stringify(request.experiment.functions) },
  );
  return signal?.aborted === true ? fail(CANCELLED) : result;
}
