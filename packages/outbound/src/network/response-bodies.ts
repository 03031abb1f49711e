/**
 * Reads and decompresses the responses to functions' requests, within bounds on the server's memory and on
 * the threads that the disk's writes need too.
 */
import { pipeline, type Readable, type Transform } from 'node:stream';
import { promisify } from 'node:util';
import {
  brotliDecompress,
  constants,
  createBrotliDecompress,
  createGunzip,
  createZstdDecompress,
  gunzip,
  inflate,
  inflateRaw,
  zstdDecompress,
} from 'node:zlib';
import { must, oneAtATime } from '@stormglass/core';
import { BodyBudget, type BodyRefusal } from '@stormglass/node';
import { FetchError, tooLarge } from '../base/fetch-error.ts';

const ENCODINGS_MAX = 3;
/** Bodies that decompress to less never wait for larger ones. */
const QUICK_BYTES_MAX = 512 * 1024;

const MESSAGES: Readonly<Record<Exclude<BodyRefusal, 'too-large'>, string>> = {
  'cut-off': 'The response was cut off.',
  'too-slow': 'The response came too slowly while other large responses waited for its memory.',
  'no-room': 'The response waited two minutes behind other large responses.',
};

type Decompress = (bytes: Buffer, options: { maxOutputLength: number }) => Promise<Buffer>;

type Undo = (
  bytes: Buffer,
  options: { maxOutputLength: number; finishFlush: number },
  then: (error: Error | null, result: Buffer) => void,
) => void;

/** Like Node and browsers, this takes a body that lacks its trailer. The connection shows a cut-off one. */
const lenient =
  (undo: Undo, finishFlush = constants.Z_SYNC_FLUSH): Decompress =>
  (bytes, options) =>
    promisify(undo)(bytes, { ...options, finishFlush });

const DECOMPRESS = new Map<string, Decompress>([
  ['gzip', lenient(gunzip)],
  ['x-gzip', lenient(gunzip)],
  ['br', lenient(brotliDecompress, constants.BROTLI_OPERATION_FLUSH)],
  ['zstd', lenient(zstdDecompress, constants.ZSTD_e_flush)],
  // Some hosts leave out the zlib header, whose first byte ends with 8.
  [
    'deflate',
    (bytes, options) => lenient((bytes[0] ?? 0) % 16 === 8 ? inflate : inflateRaw)(bytes, options),
  ],
]);

const OTHER_COMPRESSION = /^(?:x-)?(?:compress|bzip2?|bz2|xz|lzma|lz4|snappy|sdch|dcb|dcz|exi)$/u;

const codingsOf = (header: string): readonly string[] =>
  header.toLowerCase().match(/[^\s,]+/gu) ?? [];

/** The labels of a `Content-Encoding` that are not undone, such as `aws-chunked` or a character set. */
export const remainingCodings = (header: string): readonly string[] =>
  codingsOf(header).filter((coding) => staysCompressed(header) || !DECOMPRESS.has(coding));

export const staysCompressed = (header: string): boolean =>
  codingsOf(header).some((coding) => OTHER_COMPRESSION.test(coding));

export const isCompressed = (header: string): boolean =>
  staysCompressed(header) || codingsOf(header).some((coding) => DECOMPRESS.has(coding));

const IN_PARTS = new Map<string, () => Transform>([
  ['gzip', () => createGunzip({ finishFlush: constants.Z_SYNC_FLUSH })],
  ['br', () => createBrotliDecompress({ finishFlush: constants.BROTLI_OPERATION_FLUSH })],
  ['zstd', () => createZstdDecompress({ finishFlush: constants.ZSTD_e_flush })],
]);

/** The body, decompressed as it is read; `undefined` if its encoding can be undone only for the whole. */
export function partsOf(body: Readable, encoding: string): Readable | undefined {
  const [coding, ...others] = codingsOf(encoding).filter((name) => name !== 'identity');
  if (coding === undefined) return body;
  const undo = others.length === 0 ? IN_PARTS.get(coding) : undefined;
  return undo && pipeline(body, undo(), () => undefined);
}

interface Reading {
  readonly bytesMax: number;
  readonly signal: AbortSignal;
}

export class ResponseBodies {
  readonly #budget = new BodyBudget();
  readonly #quickLane = oneAtATime();
  readonly #slowLane = oneAtATime();

  /** @param encoding the header `Content-Encoding` */
  async read(body: Readable, encoding: string, reading: Reading): Promise<Buffer> {
    const { chunks, release } = this.#budget.receive(body, reading.bytesMax);
    try {
      const received = await chunks;
      if (typeof received !== 'string') {
        const sent = Buffer.concat(received.splice(0));
        return sent.length === 0 ? sent : await this.decompress(sent, encoding, reading);
      }
      if (body.errored !== null) throw body.errored;
      body.destroy();
      throw received === 'too-large'
        ? tooLarge('The response', reading.bytesMax)
        : new FetchError('fetch-failed', MESSAGES[received]);
    } finally {
      release();
    }
  }

  async decompress(sent: Buffer, header: string, reading: Reading): Promise<Buffer> {
    if (staysCompressed(header)) return sent;
    const encodings = codingsOf(header).filter((coding) => DECOMPRESS.has(coding));
    if (encodings.length > ENCODINGS_MAX)
      throw new FetchError(
        'fetch-failed',
        `The response is compressed more than ${ENCODINGS_MAX} times.`,
      );
    let bytes = sent;
    for (const encoding of encodings.toReversed()) {
      const undo = must(DECOMPRESS.get(encoding), 'only known codings are left');
      bytes = await this.#inLanes(undo, bytes, reading).catch((error: unknown) => {
        if (error instanceof RangeError) throw tooLarge('The response', reading.bytesMax);
        throw new FetchError('fetch-failed', `The response is not valid ${encoding}.`);
      });
    }
    return bytes;
  }

  /** Only the result shows how large a body is, so each is tried in the quick lane first. */
  #inLanes(undo: Decompress, bytes: Buffer, { bytesMax, signal }: Reading): Promise<Buffer> {
    const upTo = (maxOutputLength: number) => async (): Promise<Buffer> => {
      signal.throwIfAborted();
      return undo(bytes, { maxOutputLength });
    };
    return this.#quickLane(upTo(Math.min(bytesMax, QUICK_BYTES_MAX))).catch((error: unknown) => {
      if (error instanceof RangeError) return this.#slowLane(upTo(bytesMax));
      throw error;
    });
  }
}
