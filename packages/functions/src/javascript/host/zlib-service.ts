/**
 * Node's zlib for isolates, on whole inputs.
 */
import zlib from 'node:zlib';
import { type Allowance, needMemory, needTime, needTimeFor } from './allowance.ts';

type Options = zlib.ZlibOptions & zlib.BrotliOptions & { readonly rejectGarbageAfterEnd?: boolean };
type Convert = (bytes: Uint8Array, options: Options) => Uint8Array;

const COMPRESSING: ReadonlyMap<unknown, Convert> = new Map([
  ['gzip', zlib.gzipSync],
  ['deflate', zlib.deflateSync],
  ['deflateRaw', zlib.deflateRawSync],
  ['brotliCompress', zlib.brotliCompressSync],
]);
const DECOMPRESSING: ReadonlyMap<unknown, Convert> = new Map([
  ['gunzip', zlib.gunzipSync],
  ['inflate', zlib.inflateSync],
  ['inflateRaw', zlib.inflateRawSync],
  ['unzip', zlib.unzipSync],
  ['brotliDecompress', zlib.brotliDecompressSync],
]);

const SAMPLE_BYTES = 32 * 1024;
/** Less than any machine decompresses. */
const OUTPUT_BYTES_PER_MS = 100_000;
/** Brotli's window may otherwise be a gigabyte. */
const BROTLI_PARAMETERS = new Set<number>([
  zlib.constants.BROTLI_PARAM_MODE,
  zlib.constants.BROTLI_PARAM_QUALITY,
  zlib.constants.BROTLI_PARAM_LGWIN,
]);

export function convertWithZlib(
  allowance: Allowance,
  method: unknown,
  chunks: readonly Uint8Array[],
  given: Options = {},
): Uint8Array {
  // A list may name one chunk many times.
  needMemory(
    allowance,
    'The input',
    chunks.reduce((sum, { length }) => sum + length, 0),
  );
  const bytes = Buffer.concat(chunks);
  const { level, memLevel, strategy, windowBits, dictionary, finishFlush, params = {} } = given;
  const options = { level, memLevel, strategy, windowBits, dictionary, finishFlush };
  const compress = COMPRESSING.get(method);
  if (compress !== undefined) {
    const allowed = Object.entries(params).filter(([key]) => BROTLI_PARAMETERS.has(Number(key)));
    const all = { ...options, params: Object.fromEntries(allowed) };
    const sample = bytes.subarray(bytes.length >>> 1).subarray(0, SAMPLE_BYTES);
    needTimeFor(allowance, 'Compressing', bytes.length / SAMPLE_BYTES, () => compress(sample, all));
    return compress(bytes, all);
  }
  const decompress = DECOMPRESSING.get(method);
  if (decompress === undefined) throw new TypeError(`There is no zlib.${String(method)}.`);
  needTime(allowance, 'Decompressing', bytes.length / OUTPUT_BYTES_PER_MS);
  const unchecked: unknown = given.maxOutputLength;
  const asked = Number(unchecked ?? Number.NaN);
  const maxOutputLength = Math.min(
    // Node takes `NaN` for no limit at all.
    Number.isNaN(asked) ? Number.POSITIVE_INFINITY : asked,
    allowance.memoryBytes,
    Math.ceil(allowance.leftMs * OUTPUT_BYTES_PER_MS),
  );
  const rejectGarbageAfterEnd = given.rejectGarbageAfterEnd === true;
  return decompress(bytes, { ...options, maxOutputLength, rejectGarbageAfterEnd });
}
