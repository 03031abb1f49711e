/** The one key that a run has merged into, or read and then put, for its headline. Pure. */
import type { ReadRecord, RecordOf, WriteRecord } from '@stormglass/contract';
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

/** The store's own values, because what the run has read may lack the merges of other runs. */
function mergeOf(
  { key, lattice }: WriteRecord,
  commits: readonly RecordOf<'storage.merged'>[],
): Update {
  const [commit, second] = commits.filter((merged) => merged.key === key);
  const { amountBefore: before = 'nothing', amountAfter: after } = commit ?? {};
  const isTold =
    after !== undefined && second === undefined && (lattice === 'counter' || lattice === 'max');
  const change = before === after ? `stays ${after}` : `went from ${before} to ${after}`;
  return { key, change: isTold ? change : undefined, isUnchecked: false };
}

/** `undefined` if the run has written no key or several, or has put one that it has not read. */
export function updateOf(
  reads: readonly ReadRecord[],
  writes: readonly WriteRecord[],
  commits: readonly RecordOf<'storage.merged'>[],
): Update | undefined {
  const write = writes.toSorted((a, b) => a.seq - b.seq).at(-1);
  if (write === undefined || writes.some(({ key }) => key !== write.key)) return undefined;
  if (write.operation === 'merge') return mergeOf(write, commits);
  if (write.operation !== 'put') return undefined;
  const [read] = reads.filter(({ key }) => key === write.key).toSorted((a, b) => a.seq - b.seq);
  if (read === undefined || writes.some(({ seq }) => seq < read.seq)) return undefined;
  const before = read.siblings === 0 ? 'nothing' : shortOrNothing(read.preview);
  const after = shortOrNothing(write.preview);
  const change =
    before && after && (before === after ? `stays ${after}` : `went from ${before} to ${after}`);
  return { key: write.key, change, isUnchecked: read.validated !== true };
}
