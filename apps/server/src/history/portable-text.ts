/**
 * Text on its way from the history's thread. A message's strings are copied in one step, so a long text
 * travels as a buffer that changes its owner, and is decoded in slices.
 */
import { StringDecoder } from 'node:string_decoder';
import { mapInSlices } from '../http/map-in-slices.ts';

/** A short text itself, a long one as UTF-8. */
export type PortableText = string | ArrayBuffer;

const COPIED_LENGTH_MAX = 1024 * 1024;
const SLICE_BYTES = 256 * 1024;

export const portableText = (text: string): PortableText =>
  text.length <= COPIED_LENGTH_MAX ? text : new TextEncoder().encode(text).buffer;

/** The buffers to transfer with a call's result: those of the portable texts among its fields. */
export const buffersOf = (result: unknown): ArrayBuffer[] =>
  typeof result === 'object' && result !== null
    ? Object.values(result).filter((field) => field instanceof ArrayBuffer)
    : [];

/** Decodes the text over several turns, into pieces of whole characters. */
export async function piecesOf(text: PortableText): Promise<readonly string[]> {
  if (typeof text === 'string') return [text];
  const bytes = Buffer.from(text);
  const decoder = new StringDecoder();
  const starts = Array.from(
    { length: Math.ceil(bytes.length / SLICE_BYTES) },
    (_, index) => index * SLICE_BYTES,
  );
  return mapInSlices(starts, (start) => decoder.write(bytes.subarray(start, start + SLICE_BYTES)));
}
