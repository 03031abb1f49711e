/**
 * Checks the reads that follow a session's merges and its deletes of merged values, also in joined branches.
 * The checkers compute no merged value of a key that was ever deleted, and the record lacks absorbed merges.
 */
import { epochOf, hasValue, parseCallAddress, partOf, valueOf } from '@stormglass/core';
import type {
  GetResultEntry,
  SeenEntry,
  SimHistory,
  WriteResultEntry,
} from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { epochName } from './check-refused-deletes.ts';
import { OwnWrites, standingMerge } from './own-writes.ts';
import { sessionName } from './returned-values.ts';
import type { Violation } from './violation.ts';

export function checkOwnMerges(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const own = new OwnWrites(history, scenario);
  /** The epochs that anybody has merged into. */
  const merged = new Set<string>();
  /** By session and key: the last answer of the cache, if it follows an own write. */
  const answers = new Map<string, GetResultEntry>();
  const violations: Violation[] = [];
  for (const entry of history) {
    if (entry.kind === 'write-result') {
      own.note(entry);
      if (entry.write.type === 'merge') merged.add(epochName(entry.key, entry.capsule));
    } else if (entry.kind === 'get-result') {
      const { key } = entry;
      const writes = own.before(entry, key);
      if (writes.length === 0) continue;
      answers.set(`${sessionName(entry)} ${key}`, entry);
      const lost = lostMerge(entry, writes) ?? lostDelete(entry, writes, merged);
      if (lost === undefined) continue;
      const sentence = `${sessionName(entry)} read ${key} without the ${lost.write.type} of ${lost.node}`;
      violations.push({ kind: 'own-write-lost', key, sentence });
    } else if (entry.kind === 'seen') violations.push(...wrongValues(entry, answers));
  }
  return violations;
}

/** The epoch that the read has of the write's kind; -1 if it has nothing of that kind. */
function epochRead({ capsule }: GetResultEntry, write: WriteResultEntry): number {
  const part = capsule === 'absent' ? undefined : partOf(capsule, write.capsule.kind);
  return part === undefined ? -1 : epochOf(part);
}

/** A standing merge gives the key a value, unless another session has deleted that since. */
function lostMerge(
  read: GetResultEntry,
  writes: readonly WriteResultEntry[],
): WriteResultEntry | undefined {
  const merge = standingMerge(writes);
  if (merge === undefined) return undefined;
  const ahead = epochRead(read, merge) - epochOf(merge.capsule);
  const { capsule } = read;
  const isThere = capsule !== 'absent' && capsule.kind === merge.capsule.kind && hasValue(capsule);
  return ahead > 0 || (ahead === 0 && isThere) ? undefined : merge;
}

/** After a delete of a merged value, only a merge that has seen such a delete brings that kind back. */
function lostDelete(
  read: GetResultEntry,
  writes: readonly WriteResultEntry[],
  merged: ReadonlySet<string>,
): WriteResultEntry | undefined {
  const { key, capsule } = read;
  if (capsule === 'absent' || capsule.kind === 'register' || !hasValue(capsule)) return undefined;
  return writes.find(
    (write) =>
      write.write.type === 'delete' &&
      write.capsule.kind === capsule.kind &&
      (capsule.epoch < epochOf(write.capsule) || !merged.has(epochName(key, capsule))),
  );
}

/** No delete of the session hides a merged value that the cache has answered with. */
function wrongValues(
  { call, operation, keys, values }: SeenEntry,
  answers: ReadonlyMap<string, GetResultEntry>,
): readonly Violation[] {
  const site = operation === 'get' ? parseCallAddress(call) : undefined;
  if (site === undefined) return [];
  return keys.flatMap((key, index) => {
    const { capsule = 'absent' } = answers.get(`${sessionName(site)} ${key}`) ?? {};
    if (capsule === 'absent' || capsule.kind === 'register') return [];
    const [given = 'nothing', right = 'nothing'] = [values[index], valueOf(capsule)];
    const sentence = `${sessionName(site)} was given ${given} for ${key}, where it is ${right}`;
    return given === right ? [] : [{ kind: 'wrong-value', key, sentence }];
  });
}
