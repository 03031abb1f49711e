/**
 * The server's end of a portable text. It stands apart so that the history's thread does not load what
 * it imports.
 */
import { StringDecoder } from 'node:string_decoder';
import { mapInSlices } from '@stormglass/control';
import { turns } from '@stormglass/node';
import type { PortableText } from './portable-text.ts';

const SLICE_BYTES = 256 * 1024;

/** Decodes the text over several turns, into pieces of whole characters. */
export async function decodeInPieces(text: PortableText): Promise<readonly string[]> {
  if (typeof text === 'string') return [text];
  const bytes = Buffer.from(text);
  const decoder = new StringDecoder();
  const starts = Array.from(
    { length: Math.ceil(bytes.length / SLICE_BYTES) },
    (_, index) => index * SLICE_BYTES,
  );
  return mapInSlices(turns, starts, (start) =>
    decoder.write(bytes.subarray(start, start + SLICE_BYTES)),
  );
}
