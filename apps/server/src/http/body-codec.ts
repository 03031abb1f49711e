/**
 * Parses request bodies, and packs answers as MessagePack. Large ones go to a separate thread, so that they
 * do not block other requests.
 */
import { assert, fail, type Failure, type Result } from '@stormglass/core';
import { type TaskOutcome, ThreadPool } from '@stormglass/node';
import type { CodecAnswer, CodecTask } from './body-codec-main.ts';
import { packJsonText } from './msgpack.ts';
import { readBody, type BodyRead, type BodyToRead } from './read-body.ts';
import { type Content, type ContentToRead, readContent } from './read-content.ts';

/** Up to this many bytes are handled inline, which takes less than a millisecond. */
const AT_ONCE_MAX = 64 * 1024;
/** CPU time. */
const TIME_LIMIT_MS = 30_000;
const WAIT_MS_MAX = 120_000;
const THREADS_MAX = 2;
/**
 * The large stack is for values stored before nesting was limited. The heap limit deliberately refuses
 * extreme bodies, such as 16 MB of empty arrays.
 */
const RESOURCE_LIMITS = { maxOldGenerationSizeMb: 768, stackSizeMb: 32 };

type Unanswered = Exclude<TaskOutcome<CodecAnswer>, { readonly ok: true }>;

const isOutOfMemory = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY';

/** Only a limit that the body itself has reached gives 413, which tells clients not to send it again. */
export function failureOfReading(outcome: Unanswered): Pick<Failure, 'type' | 'detail'> {
  if (outcome.reason === 'starved')
    return { type: 'overloaded', detail: 'The server is too busy to read the body. Try again.' };
  if (outcome.reason === 'time-limit') {
    const detail = `Reading the body takes more than ${TIME_LIMIT_MS / 1_000} s of CPU time. Send it in parts.`;
    return { type: 'body-too-large', detail };
  }
  if (!isOutOfMemory(outcome.error)) {
    const detail = `The thread that reads large bodies failed (${String(outcome.error)}). Try again.`;
    return { type: 'unavailable', detail };
  }
  return {
    type: 'body-too-large',
    detail:
      'Reading the body takes too much memory: it holds millions of values. Send it in parts.',
  };
}

/** Bytes that share their memory with others are copied. */
const transferOf = ({ buffer, byteLength }: Uint8Array): ArrayBuffer[] =>
  buffer instanceof ArrayBuffer && buffer.byteLength === byteLength ? [buffer] : [];

export class BodyCodec {
  readonly #threads = new ThreadPool<CodecTask, CodecAnswer>({
    entry: new URL('body-codec-main.ts', import.meta.url),
    threadsMax: THREADS_MAX,
    timeLimitMs: TIME_LIMIT_MS,
    waitMsMax: WAIT_MS_MAX,
    resourceLimits: RESOURCE_LIMITS,
  });

  readonly read = (body: BodyToRead): BodyRead | Promise<BodyRead> =>
    body.bytes.length <= AT_ONCE_MAX ? readBody(body) : this.#readLarge(body);

  readonly readContent = (body: ContentToRead): Result<Content> | Promise<Result<Content>> =>
    body.bytes.length <= AT_ONCE_MAX ? readContent(body) : this.#readLargeContent(body);

  /** Converts JSON text to MessagePack. Throws or rejects if that is impossible. */
  readonly pack = (text: string): Uint8Array | Promise<Uint8Array> => {
    if (text.length > AT_ONCE_MAX) return this.#packLarge(text);
    try {
      return packJsonText(text);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      // The value overflowed this thread's stack; the codec thread has a larger one.
      return this.#packLarge(text);
    }
  };

  async #readLarge(body: BodyToRead): Promise<BodyRead> {
    const outcome = await this.#threads.run({ type: 'read', body }, transferOf(body.bytes));
    if (!outcome.ok) return { ok: false, ...failureOfReading(outcome) };
    assert(outcome.answer.type === 'read', 'an answer has the type of its task');
    return outcome.answer.read;
  }

  async #readLargeContent(body: ContentToRead): Promise<Result<Content>> {
    // The thread gets a copy, because an endpoint still checks and compares the bytes afterwards.
    const outcome = await this.#threads.run({ type: 'content', body });
    if (!outcome.ok) return fail(failureOfReading(outcome));
    assert(outcome.answer.type === 'content', 'an answer has the type of its task');
    return outcome.answer.read;
  }

  async #packLarge(text: string): Promise<Uint8Array> {
    const outcome = await this.#threads.run({ type: 'pack', text });
    if (outcome.ok && outcome.answer.type === 'packed') return outcome.answer.bytes;
    throw new Error('The answer cannot be packed', { cause: causeOf(outcome) });
  }
}

const causeOf = (outcome: TaskOutcome<CodecAnswer>): unknown =>
  'error' in outcome ? outcome.error : undefined;
