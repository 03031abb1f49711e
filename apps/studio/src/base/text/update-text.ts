/** The one key that a run has read and then put, for its headline. Pure. */
import type { ReadRecord, WriteRecord } from '@stormglass/contract';
import { parseJsonText } from '@stormglass/core';

export interface Update {
  readonly key: string;
  /** Such as `went from 40 to 41`. Absent unless both values are short. */
  readonly change: string | undefined;
  /** Nothing checks at the commit that the key still has the value that was read. */
  readonly isUnchecked: boolean;
}

const VALUE_LENGTH_MAX = 14;

const shortOrNothing = (preview = ''): string | undefined =>
  preview.length <= VALUE_LENGTH_MAX && parseJsonText(preview).ok ? preview : undefined;

/** `undefined` if the run has written no key, several, or one that it has not read. */
export function updateOf(
  reads: readonly ReadRecord[],
  writes: readonly WriteRecord[],
): Update | undefined {
  const write = writes.toSorted((a, b) => a.seq - b.seq).at(-1);
  if (write?.operation !== 'put' || writes.some(({ key }) => key !== write.key)) return undefined;
  const [read] = reads.filter(({ key }) => key === write.key).toSorted((a, b) => a.seq - b.seq);
  if (read === undefined || writes.some(({ seq }) => seq < read.seq)) return undefined;
  const before = read.siblings === 0 ? 'nothing' : shortOrNothing(read.preview);
  const after = shortOrNothing(write.preview);
  const change =
    before && after && (before === after ? `stays ${after}` : `went from ${before} to ${after}`);
  return { key: write.key, change, isUnchecked: read.validated !== true };
}
