/**
 * Detects anomalies by their standard names. Most levels allow most of them, so they explain a history
 * rather than judge it.
 */
import { wholeEvidence } from './check-causal.ts';
import { isInverted } from './check-stamps.ts';
import type { Evidence } from './evidence.ts';
import type { RecordedHistory } from './history.ts';
import {
  type IndexedAttempt,
  type IndexedHistory,
  type Op,
  isAfterOwnWrite,
} from './indexed-history.ts';
import { canReplace } from './replacement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export interface PatternOptions {
  /** More siblings than this in one read are reported. */
  readonly siblingsMax?: number | undefined;
}

const SIBLINGS_MAX = 8;

export function detectPatterns(
  history: RecordedHistory,
  { siblingsMax = SIBLINGS_MAX }: PatternOptions = {},
): readonly Violation[] {
  const evidence = wholeEvidence(history);
  if (!('order' in evidence)) return evidence.violations;
  const runs = evidence.indexed.attempts
    .filter(({ status }) => status !== 'abandoned')
    .map((attempt) => readWriteSetsOf(evidence.indexed, attempt));
  const found: Violation[] = [];
  for (const [index, run] of runs.entries()) {
    for (const other of runs.slice(index + 1)) {
      found.push(
        ...lostUpdates(evidence, run, other),
        ...writeSkew(evidence, run, other),
        ...longFork(evidence, run, other),
      );
    }
  }
  return [...found, ...clockInversions(evidence), ...siblingGrowth(evidence.indexed, siblingsMax)];
}

interface ReadWriteSets {
  /** Reads of other attempts' writes. */
  readonly reads: readonly Op[];
  /** Key → the last put or delete. */
  readonly writes: ReadonlyMap<string, Op>;
}

function readWriteSetsOf(indexed: IndexedHistory, { operations }: IndexedAttempt): ReadWriteSets {
  const writes = new Map<string, Op>();
  for (const op of operations) if (op.isWrite && canReplace(op)) writes.set(op.key, op);
  const reads = operations.filter((read) => !read.isWrite && !isAfterOwnWrite(indexed, read));
  return { reads, writes };
}

/** Two attempts read the same version of a key and wrote it, and only one write survived. */
function lostUpdates(evidence: Evidence, a: ReadWriteSets, b: ReadWriteSets): readonly Violation[] {
  const found: Violation[] = [];
  for (const [key, first] of a.writes) {
    const second = b.writes.get(key);
    const read = a.reads.find((op) => op.key === key);
    const same = b.reads.find((op) => op.key === key);
    if (second === undefined || read === undefined || same === undefined) continue;
    if (!isSameSet(read.sources, same.sources)) continue;
    for (const [lost, kept] of [
      [first, second],
      [second, first],
    ] as const) {
      if (!isGoneFor(evidence, lost, kept)) continue;
      const sentence = `${describeOp(lost)} and ${describeOp(kept)} replaced one version, and only the second is left`;
      found.push(violation('lost-update', sentence, [lost, kept]));
    }
  }
  return found;
}

function isSameSet(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/** Whether `kept` or a successor is visible somewhere while neither `lost` nor a successor is. */
function isGoneFor({ indexed, past }: Evidence, lost: Op, kept: Op): boolean {
  const stands = (sources: readonly number[]): boolean =>
    sources.some((id) => id === kept.id || past.includes(id, kept.id)) &&
    !sources.some((id) => id === lost.id || past.includes(id, lost.id));
  const atRest = indexed.history.atRest.flatMap(({ held }) =>
    held.filter(({ key, isPick }) => key === lost.key && !isPick),
  );
  if (atRest.length > 0) {
    return atRest.some(({ values = [] }) =>
      stands(values.flatMap((value) => indexed.writeOfValue.get(value)?.id ?? [])),
    );
  }
  return indexed.operations.some(
    (read) =>
      !read.isWrite &&
      read.key === lost.key &&
      read.isComplete &&
      past.includes(read.id, lost.id) &&
      stands(read.sources),
  );
}

/** Each attempt read a key that the other wrote, and neither saw the other's write. */
function writeSkew(evidence: Evidence, a: ReadWriteSets, b: ReadWriteSets): readonly Violation[] {
  for (const key of a.writes.keys()) if (b.writes.has(key)) return [];
  const first = missedBy(evidence, a, b);
  const second = missedBy(evidence, b, a);
  if (first === undefined || second === undefined) return [];
  const sentence = `${describeOp(first.read)} without ${describeOp(first.write)}, and ${describeOp(second.read)} without ${describeOp(second.write)}`;
  return [violation('write-skew', sentence, [first.read, first.write, second.read, second.write])];
}

/** A read of a key that the other run wrote, from before that write. */
function missedBy({ past }: Evidence, reader: ReadWriteSets, writer: ReadWriteSets) {
  for (const read of reader.reads) {
    const write = writer.writes.get(read.key);
    if (write === undefined || past.includes(read.id, write.id)) continue;
    if (read.sources.every((id) => !past.includes(id, write.id))) return { read, write };
  }
  return undefined;
}

/** Two attempts each saw a different one of two independent writes. */
function longFork(
  { indexed, past }: Evidence,
  a: ReadWriteSets,
  b: ReadWriteSets,
): readonly Violation[] {
  const lacks = (run: ReadWriteSets, write: Op): boolean =>
    run.reads.some(
      ({ key, sources }) =>
        key === write.key &&
        !sources.some((id) => id === write.id || past.includes(id, write.id)) &&
        sources.every(
          (id) => past.includes(write.id, id) || indexed.operations[id]?.session === -1,
        ),
    );
  const seen = (run: ReadWriteSets): readonly Op[] =>
    run.reads.flatMap(({ sources }) => sources).flatMap((id) => indexed.operations[id] ?? []);
  for (const first of seen(a)) {
    if (!lacks(b, first)) continue;
    for (const second of seen(b)) {
      if (second.key === first.key || !lacks(a, second)) continue;
      if (past.includes(first.id, second.id) || past.includes(second.id, first.id)) continue;
      const sentence = `One run saw ${describeOp(first)} without ${describeOp(second)}, another the reverse`;
      return [violation('long-fork', sentence, [first, second])];
    }
  }
  return [];
}

/** Writes with a stamp no greater than that of a write in their causal past. */
function clockInversions({ indexed, past }: Evidence): readonly Violation[] {
  const found: Violation[] = [];
  for (const writes of indexed.writesOfKey.values()) {
    for (const later of writes) {
      for (const earlier of writes) {
        if (!past.includes(later.id, earlier.id) || !isInverted(earlier, later)) continue;
        const sentence = `${describeOp(later)} knew of ${describeOp(earlier)} and has a smaller stamp`;
        found.push(violation('clock-inversion', sentence, [earlier, later]));
      }
    }
  }
  return found;
}

function siblingGrowth({ operations }: IndexedHistory, siblingsMax: number): readonly Violation[] {
  return operations
    .filter(({ sources }) => sources.length > siblingsMax)
    .map((read) =>
      violation('sibling-growth', `${read.sources.length} siblings: ${describeOp(read)}`, [read]),
    );
}
