/**
 * Finds a recent put that read several siblings of its key, from which Live draws a comparison and a join.
 */
import { compareVersions, joinVersions, type TrafficJoin } from '@stormglass/contract';
import type { Commit, CommitReader } from '../marks/key-commits.ts';
import { verdictsOn } from '../marks/key-updates.ts';

/** Two siblings are the easiest to compare, so such a put is preferred while it is this recent. */
const PAIR_AGE_MAX_US = 5_000_000;
/** Each candidate costs a search for its read. */
const CANDIDATES_MAX = 4;

/** @param commits the key's recent commits, oldest first */
export function newestJoinOf(
  reader: CommitReader,
  keyText: string,
  commits: readonly Commit[],
): TrafficJoin | undefined {
  const newest = commits.at(-1);
  if (newest === undefined) return undefined;
  const isRecent = ({ timeUs }: Commit) => newest.timeUs - timeUs <= PAIR_AGE_MAX_US;
  const puts = commits
    .filter(({ operation, read }) => operation === 'put' && (read?.siblings ?? 0) > 1)
    .toReversed();
  const pairs = puts.filter((put) => put.read?.siblings === 2 && isRecent(put));
  for (const put of [...new Set([...pairs, ...puts])].slice(0, CANDIDATES_MAX)) {
    const { version, preview, invocation, event, read } = put;
    const values = reader.siblingsReadBy(put, keyText) ?? [];
    const joined = values.map((value) => value.version).reduce(joinVersions, {});
    // An event lists at most 16 siblings, and the join of a part is not what the run read.
    if (values.length !== read?.siblings || compareVersions(joined, read.version) !== 'same')
      continue;
    const { lost } = verdictsOn(commits);
    return {
      put: { version, preview, invocation, worker: event?.worker },
      version: read.version,
      values: values.map((value) => {
        const write = commits.find(
          (commit) => compareVersions(commit.version, value.version) === 'same',
        );
        const isLost = write !== undefined && lost.has(write);
        return { ...value, invocation: write?.invocation, ...(isLost && { lost: true }) };
      }),
    };
  }
  return undefined;
}
