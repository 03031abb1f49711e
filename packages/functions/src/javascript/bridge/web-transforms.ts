/**
 * The streams that encode and decode text, and those that compress.
 */
/* oxlint-disable import/no-unassigned-import -- this module defines the global `TransformStream` */
import './web-streams.ts';
import { askHost, label, provide } from './web-support.ts';
import { bytesOf } from './web-text.ts';

type Emit = (chunk: string | Uint8Array) => void;

class Transforming {
  readonly #stream: TransformStream;

  constructor(transform: (chunk: unknown, emit: Emit) => void, flush: (emit: Emit) => void) {
    const emitTo =
      (controller: TransformStreamDefaultController): Emit =>
      (chunk) => {
        if (chunk.length > 0) controller.enqueue(chunk);
      };
    this.#stream = new TransformStream({
      transform: (chunk, controller) => transform(chunk, emitTo(controller)),
      flush: (controller) => flush(emitTo(controller)),
    });
  }

  get readable(): ReadableStream {
    return this.#stream.readable;
  }

  get writable(): WritableStream {
    return this.#stream.writable;
  }
}

class TextEncoderStream extends Transforming {
  constructor() {
    const encoder = new TextEncoder();
    /** The first half of a surrogate pair, whose second half may begin the next chunk. */
    let half = '';
    super(
      (chunk, emit) => {
        const text = half + String(chunk);
        half = /[\uD800-\uDBFF]/u.test(text.slice(-1)) ? text.slice(-1) : '';
        emit(encoder.encode(text.slice(0, text.length - half.length)));
      },
      (emit) => emit(encoder.encode(half)),
    );
  }

  get encoding(): string {
    return 'utf-8';
  }
}

class TextDecoderStream extends Transforming {
  readonly #decoder: InstanceType<typeof TextDecoder>;

  constructor(...settings: ConstructorParameters<typeof TextDecoder>) {
    const decoder = new TextDecoder(...settings);
    super(
      (chunk, emit) => emit(decoder.decode(bytesOf(chunk), { stream: true })),
      (emit) => emit(decoder.decode()),
    );
    this.#decoder = decoder;
  }

  get encoding(): string {
    return this.#decoder.encoding;
  }

  get fatal(): boolean {
    return this.#decoder.fatal;
  }

  get ignoreBOM(): boolean {
    return this.#decoder.ignoreBOM;
  }
}

/** By format, the functions of `node:zlib` that compress and decompress. */
const FORMATS: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['gzip', ['gzip', 'gunzip']],
  ['deflate', ['deflate', 'inflate']],
  ['deflate-raw', ['deflateRaw', 'inflateRaw']],
  ['brotli', ['brotliCompress', 'brotliDecompress']],
]);

function methodsOf(format: unknown): readonly [string, string] {
  const methods = FORMATS.get(String(format));
  if (methods !== undefined) return methods;
  throw new TypeError(`The formats are ${[...FORMATS.keys()].join(', ')}; got ${String(format)}.`);
}

const HOLDS_ALL =
  'A stream that compresses or decompresses holds its whole input and output, and these exceed memoryMb.';

/** Only a lack of memory is a `RangeError` without a code. */
const explained = (error: unknown): unknown =>
  error instanceof RangeError && !('code' in error) ? new RangeError(HOLDS_ALL) : error;

/** Node takes text too. */
function copyOf(chunk: unknown): Uint8Array {
  try {
    return typeof chunk === 'string' ? new TextEncoder().encode(chunk) : bytesOf(chunk).slice();
  } catch (error) {
    throw explained(error);
  }
}

function convert(method: string, chunks: readonly Uint8Array[]): Uint8Array {
  try {
    return askHost('zlib', method, chunks, { rejectGarbageAfterEnd: true }) as Uint8Array;
  } catch (error) {
    const { message, code } = error as Error & { code?: string };
    throw code === undefined ? explained(error) : Object.assign(new TypeError(message), { code });
  }
}

/** The host keeps no state, so the output is one chunk, after all input. */
class CompressionStream extends Transforming {
  constructor(format: unknown) {
    const [method] = methodsOf(format);
    const chunks: Uint8Array[] = [];
    super(
      (chunk) => chunks.push(copyOf(chunk)),
      (emit) => emit(convert(method, chunks)),
    );
  }
}

/** Data that arrives in one chunk is answered immediately, since its writer need not close the stream. */
class DecompressionStream extends Transforming {
  constructor(format: unknown) {
    const [, method] = methodsOf(format);
    const chunks: Uint8Array[] = [];
    let emitted: number | undefined;
    super(
      (chunk, emit) => {
        if (chunks.push(copyOf(chunk)) > 1) return;
        try {
          const bytes = convert(method, chunks);
          emitted = bytes.length;
          emit(bytes);
        } catch (error) {
          // This code means that the data continues.
          if ((error as { code?: string }).code !== 'Z_BUF_ERROR') throw error;
        }
      },
      (emit) => {
        if (emitted === undefined || chunks.length > 1)
          emit(convert(method, chunks).slice(emitted));
      },
    );
  }
}

const classes = { TextEncoderStream, TextDecoderStream, CompressionStream, DecompressionStream };
for (const [name, constructor] of Object.entries(classes)) label(constructor, name);
provide(classes);
