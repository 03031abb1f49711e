/**
 * A read set must be a causal cut: no version in it depends on a newer version of another key in it.
 * The check is strict for reads of all siblings and weak for plain gets, and uses both values and
 * recorded dependencies.
 */
import { leavesOut, type Evidence } from './evidence.ts';
import {
  isBefore,
  type IndexedAttempt,
  type Op,
  isAfterOwnWrite,
  operationsAt,
} from './indexed-history.ts';
import {
  EMPTY_VERSION,
  isCovered,
  joinVersions,
  require,
  type ShowVersion,
} from './requirement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkReadCut(
  evidence: Evidence,
  attempt: IndexedAttempt,
  show: ShowVersion,
): readonly Violation[] {
  const reads = foreignReads(evidence, attempt);
  for (const moment of momentsOf(evidence, attempt, reads)) {
    const found = [...cutOfValues(evidence, moment), ...cutOfVersions(evidence, moment, show)];
    if (found.length > 0) return found;
  }
  return [];
}

/** The attempt's reads, except those of keys that it had written itself. */
function foreignReads({ indexed }: Evidence, { operations }: IndexedAttempt): readonly Op[] {
  return operations.filter(
    (read) => !read.isWrite && !read.isExcluded && !isAfterOwnWrite(indexed, read),
  );
}

/**
 * The read sets to check: the whole attempt if it committed, otherwise each path; also the set just
 * before any key was read again in another version.
 */
function momentsOf(
  { indexed }: Evidence,
  { status }: IndexedAttempt,
  reads: readonly Op[],
): readonly (readonly Op[])[] {
  const isLast = (read: Op): boolean => !reads.some((other) => isBefore(indexed, read, other));
  const before = (read: Op): readonly Op[] =>
    reads.filter((other) => isBefore(indexed, other, read));
  const again = reads.filter((read) =>
    reads.some(
      (other) => other.key === read.key && isBefore(indexed, other, read) && differs(other, read),
    ),
  );
  const ends =
    status === 'committed' ? [reads] : reads.filter(isLast).map((read) => [...before(read), read]);
  return [...again.map(before), ...ends];
}

function differs(a: Op, b: Op): boolean {
  if (a.operation.kind === 'write' || b.operation.kind === 'write') return true;
  const { version } = a.operation;
  if (version !== undefined && b.operation.version !== undefined) {
    return !isCovered(version, b.operation.version) || !isCovered(b.operation.version, version);
  }
  return (
    a.sources.length !== b.sources.length || a.sources.some((source) => !b.sources.includes(source))
  );
}

function cutOfValues(evidence: Evidence, reads: readonly Op[]): readonly Violation[] {
  const { indexed, past } = evidence;
  const all = [...new Set(reads.flatMap(({ sources }) => sources))];
  const found: Violation[] = [];
  for (const [key, group] of Map.groupBy(reads, (read) => read.key)) {
    const visible = visibleWritesOf(evidence, group);
    if (visible === undefined) continue;
    for (const write of indexed.writesOfKey.get(key) ?? []) {
      const because = all.find((id) => id !== write.id && past.includes(id, write.id));
      if (because === undefined || !leavesOut(evidence, visible, write)) continue;
      const reader = reads.find(({ sources }) => sources.includes(because)) ?? group[0];
      const [other] = group;
      if (reader === undefined || other === undefined) continue;
      const sentence = `${describeOp(reader)}, which depends on ${describeOp(write)}, and ${describeOp(other)}`;
      found.push(violation('read-set-cut', sentence, [write, reader, other]));
      break;
    }
  }
  return found;
}

/** The newest writes among all reads of one key; `undefined` if a read recorded no values. */
function visibleWritesOf({ indexed, replacement }: Evidence, group: readonly Op[]) {
  if (group.some(({ operation }) => operation.kind === 'read' && operation.values === undefined)) {
    return undefined;
  }
  const ids = [...new Set(group.flatMap(({ sources }) => sources))];
  const writes = operationsAt(indexed.operations, ids);
  const newest = writes.filter(
    (write) => !writes.some((other) => replacement.replaces(other, write)),
  );
  return {
    sources: newest.map(({ id }) => id),
    isComplete:
      group.some(({ isComplete, sources }) => isComplete && sources.length > 0) ||
      group.every(({ isComplete }) => isComplete),
    isExact: group.every(
      ({ operation }) => operation.kind === 'read' && operation.version !== undefined,
    ),
    attempt: group[0]?.attempt ?? -1,
  };
}

function cutOfVersions(
  { indexed }: Evidence,
  reads: readonly Op[],
  show: ShowVersion,
): readonly Violation[] {
  const requirement = new Map();
  const versions = new Map<string, typeof EMPTY_VERSION>();
  for (const { key, operation } of reads) {
    if (operation.kind === 'write' || operation.version === undefined) continue;
    require(indexed, requirement, key, operation.version);
    versions.set(key, joinVersions(versions.get(key) ?? EMPTY_VERSION, operation.version));
  }
  const found: Violation[] = [];
  for (const read of reads) {
    const version = versions.get(read.key);
    const bound = requirement.get(read.key);
    if (version === undefined || bound === undefined || isCovered(version, bound)) continue;
    const sentence = `${describeOp(read)} as ${show(version)}, and the rest of what was read depends on `;
    found.push(violation('read-set-cut', `${sentence}${show(bound)}`, [read]));
  }
  return found;
}
