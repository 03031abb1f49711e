/**
 * Text on its way from the history's thread. A message's strings are copied in one step, so a long text
 * travels as a buffer that changes its owner, and is decoded in slices.
 */
import type { RunRecord } from '@stormglass/control';

/** A short text itself, a long one as UTF-8. */
export type PortableText = string | ArrayBuffer;

export type PortableRun = Omit<RunRecord, 'output'> & { readonly output: PortableText };

const COPIED_LENGTH_MAX = 1024 * 1024;

export const portableText = (text: string): PortableText =>
  text.length <= COPIED_LENGTH_MAX ? text : new TextEncoder().encode(text).buffer;

/** The buffers to transfer with a call's result: those of the portable texts among its fields. */
export const buffersOf = (result: unknown): ArrayBuffer[] =>
  typeof result === 'object' && result !== null
    ? Object.values(result).filter((field) => field instanceof ArrayBuffer)
    : [];
