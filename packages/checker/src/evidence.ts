/**
 * The input of every check: the indexed history, a topological order, the causal past as far as the
 * levels promise it, and the replacement relation.
 */
import { causalPast, type CausalPast } from './causal-past.ts';
import { graphOf, orderOf, type HistoryGraph, type Tracking } from './history-graph.ts';
import type { Level, RecordedHistory } from './history.ts';
import { indexHistory, type IndexedHistory, type Op, operationsAt } from './indexed-history.ts';
import { isDelete, Replacement } from './replacement.ts';

export interface Evidence {
  readonly indexed: IndexedHistory;
  readonly graph: HistoryGraph;
  readonly order: Int32Array;
  readonly past: CausalPast;
  readonly replacement: Replacement;
}

const trackings: Readonly<Record<Level, Tracking>> = {
  lww: 'key',
  'repeatable-read': 'key',
  'single-key-causal': 'key',
  'multi-key-causal': 'execution',
  causal: 'session',
  'causal-cut': 'session',
  serializable: 'session',
};

/** Returns a cycle instead if the operations have no topological order. */
export function evidenceOf(
  history: RecordedHistory,
  as?: Level,
): Evidence | { readonly indexed: IndexedHistory; readonly cycle: readonly Op[] } {
  const indexed = indexHistory(history, as);
  const whole = graphOf(indexed);
  const result = orderOf(whole);
  if ('cycle' in result) {
    const cycle = operationsAt(indexed.operations, result.cycle);
    return { indexed, cycle };
  }
  const { order } = result;
  const levelOf = (id: string): Level => as ?? indexed.invocations.get(id)?.level ?? 'lww';
  const isWhole =
    indexed.sessions.every(({ level }) => trackings[level] === 'session') &&
    indexed.invocations.keys().every((id) => trackings[levelOf(id)] === 'session');
  const graph = isWhole
    ? whole
    : graphOf(
        indexed,
        (session) => trackings[indexed.sessions[session]?.level ?? 'lww'],
        (id) => trackings[levelOf(id)],
      );
  const past = causalPast(indexed, graph, order);
  return { indexed, graph, order, past, replacement: new Replacement(indexed, past) };
}

/** Whether `read` returned neither `write` nor a write that may have replaced it. */
export function isBelow({ indexed, replacement }: Evidence, read: Op, write: Op): boolean {
  if (read.operation.kind === 'write' || read.operation.values === undefined) return false;
  const { sources, isComplete, attempt } = read;
  const isExact = read.operation.version !== undefined;
  return leavesOut({ indexed, replacement }, { sources, isComplete, isExact, attempt }, write);
}

/** The writes of one key that a read or a place shows. */
export interface VisibleWrites {
  /** Ids of writes. */
  readonly sources: readonly number[];
  /** Whether `sources` lists all siblings, except perhaps tombstones. */
  readonly isComplete: boolean;
  /** Whether `sources` lists tombstones too. */
  readonly isExact: boolean;
  /** The reading attempt, which sees its own writes even if it never commits. */
  readonly attempt: number;
}

export function leavesOut(
  { indexed, replacement }: Pick<Evidence, 'indexed' | 'replacement'>,
  { sources, isComplete, isExact, attempt }: VisibleWrites,
  write: Op,
): boolean {
  if (sources.includes(write.id)) return false;
  const shown = operationsAt(indexed.operations, sources);
  if (shown.some((one) => replacement.replaces(write, one))) return true;
  if (!isComplete || shown.some((one) => replacement.mayReplace(one, write))) return false;
  if (isExact) return true;
  const replaced = replacedBy({ indexed, replacement }, shown, write.key);
  if (replaced.some((one) => replacement.mayReplace(one, write))) return false;
  // A tombstone may be an invisible sibling.
  if (isDelete(write)) return false;
  const tombstones = (indexed.writesOfKey.get(write.key) ?? []).filter(
    (one) => isDelete(one) && (one.status !== 'failed' || one.attempt === attempt),
  );
  return !tombstones.some((tombstone) => replacement.mayReplace(tombstone, write));
}

/** The writes that `shown` replaced, or that their sessions had seen before, transitively. */
function replacedBy(
  { indexed, replacement }: Pick<Evidence, 'indexed' | 'replacement'>,
  shown: readonly Op[],
  key: string,
): readonly Op[] {
  const writes = (indexed.writesOfKey.get(key) ?? []).filter((write) => !write.isExcluded);
  const isReplaced = (later: Op, earlier: Op): boolean =>
    replacement.replaces(later, earlier) ||
    (replacement.hasSeenBefore(later, earlier) && replacement.mayReplace(later, earlier));
  const replaced = new Set<Op>();
  const reached = [...shown];
  for (let later = reached.pop(); later !== undefined; later = reached.pop()) {
    for (const earlier of writes) {
      if (replaced.has(earlier) || !isReplaced(later, earlier)) continue;
      replaced.add(earlier);
      reached.push(earlier);
    }
  }
  return [...replaced];
}
