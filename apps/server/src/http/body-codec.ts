/**
 * Reads bodies, and packs answers as MessagePack. What is small is done at once; what is large is
 * done on a thread of its own, so that no other request waits for it.
 */
import { type TaskOutcome, ThreadPool } from '@stormglass/node';
import type { CodecAnswer, CodecTask } from './body-codec-main.ts';
import { packJsonText } from './msgpack.ts';
import { readBody, type BodyRead, type BodyToRead } from './read-body.ts';

/** Bytes that take less than a millisecond. */
const AT_ONCE_MAX = 64 * 1024;
const TIME_LIMIT_MS = 30_000;
const THREADS_MAX = 2;
/**
 * A stack for what is stored since before depth had a limit, and memory for 16 MB of nothing but
 * empty arrays would be too much to ask for.
 */
const RESOURCE_LIMITS = { maxOldGenerationSizeMb: 768, stackSizeMb: 32 };

const tooCostly: BodyRead = {
  ok: false,
  type: 'body-too-large',
  detail: 'Reading the body takes too much memory: it holds millions of values. Send it in parts.',
};

export class BodyCodec {
  readonly #threads = new ThreadPool<CodecTask, CodecAnswer>({
    entry: new URL('body-codec-main.ts', import.meta.url),
    threadsMax: THREADS_MAX,
    timeLimitMs: TIME_LIMIT_MS,
    resourceLimits: RESOURCE_LIMITS,
  });

  readonly read = (body: BodyToRead): BodyRead | Promise<BodyRead> =>
    body.bytes.length <= AT_ONCE_MAX ? readBody(body) : this.#readLarge(body);

  /** MessagePack of JSON text. Rejects where it cannot be said in MessagePack. */
  readonly pack = (text: string): Uint8Array | Promise<Uint8Array> => {
    if (text.length > AT_ONCE_MAX) return this.#packLarge(text);
    try {
      return packJsonText(text);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      // Nested beyond this thread's stack; the other one has more.
      return this.#packLarge(text);
    }
  };

  async #readLarge(body: BodyToRead): Promise<BodyRead> {
    const { buffer, byteLength } = body.bytes;
    const isAlone = buffer instanceof ArrayBuffer && buffer.byteLength === byteLength;
    const outcome = await this.#threads.run({ type: 'read', body }, isAlone ? [buffer] : []);
    if (outcome.ok && outcome.answer.type === 'read') return outcome.answer.read;
    return tooCostly;
  }

  async #packLarge(text: string): Promise<Uint8Array> {
    const outcome = await this.#threads.run({ type: 'pack', text });
    if (outcome.ok && outcome.answer.type === 'packed') return outcome.answer.bytes;
    throw new Error('The answer cannot be packed', { cause: causeOf(outcome) });
  }
}

const causeOf = (outcome: TaskOutcome<CodecAnswer>): unknown =>
  'error' in outcome ? outcome.error : undefined;
