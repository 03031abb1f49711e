/**
 * Checks each cache's reads at `multi-key-causal` in the order served. Only a simulation knows that
 * order, so the independent checkers cannot do this.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  clockOf,
  type ConsistencyLevel,
  covers,
  EMPTY_CLOCK,
  type InvocationId,
  joinClocks,
  type Key,
  type VectorClock,
  type WorkerId,
} from '@stormglass/core';
import type { SimHistory, HistoryEntry, ReadEntry, WriteEntry } from '../history/history.ts';
import { type Scenario, dagEdges, nodeAndAncestors } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { keyOfName, withNamesOfStarts } from './starts-in-history.ts';
import type { Violation } from './violation.ts';

/** Key → the minimum version. */
type Requirement = Map<Key, VectorClock>;

interface CommittedWrite {
  readonly version: VectorClock;
  /** The session's earlier reads and writes of other keys: the write's direct dependencies. */
  readonly after: readonly (ReadEntry | WriteEntry)[];
}
type Committed = ReadonlyMap<Key, readonly CommittedWrite[]>;

const clock = (version: VersionVector): VectorClock => clockOf(Object.entries(version));
const describeVersion = (version: VersionVector): string => JSON.stringify(version);

/**
 * At `multi-key-causal` each cache is a causal cut: a read must cover every version that the cache
 * served before, to any session, and their dependencies. A crash resets the cache.
 */
export function checkCacheReads(recorded: SimHistory, scenario: Scenario): readonly Violation[] {
  const isAsked = recorded.some(
    (entry) => entry.kind === 'attempt' && entry.level === 'multi-key-causal',
  );
  if (!isAsked) return [];
  const history = withNamesOfStarts(recorded);
  const committed = committedWrites(history, scenario);
  const violations: Violation[] = [];
  const served = new Map<WorkerId, Requirement>();
  const own = new Set<string>();
  const levels = new Map<InvocationId, ConsistencyLevel>();
  for (const entry of history) {
    if (entry.kind === 'attempt') levels.set(entry.invocation, entry.level);
    if (entry.kind === 'crash') served.delete(entry.machine);
    if (!isOperation(entry) || levels.get(entry.invocation) !== 'multi-key-causal') continue;
    const { invocation, worker, key } = entry;
    const ofInvocation = JSON.stringify([invocation, key]);
    // Own writes and early reads are private to the invocation and not part of the cut.
    if (entry.kind === 'write' || entry.isEarly === true) own.add(ofInvocation);
    if (entry.kind === 'write' || own.has(ofInvocation)) continue;
    const requirement = served.get(worker) ?? new Map<Key, VectorClock>();
    served.set(worker, requirement);
    const version = clock(entry.version);
    const need = requirement.get(key) ?? EMPTY_CLOCK;
    if (!covers(version, need)) {
      const sentence =
        `${worker} served ${key} as ${describeVersion(entry.version)} to ${invocation} (${entry.rule}), and its ` +
        `cut has ${describeVersion(Object.fromEntries(need))}`;
      violations.push({ kind: 'causal-read', key: keyOfName(key), sentence });
    }
    require(requirement, key, version, committed);
  }
  return violations;
}

/**
 * The committed writes of levels that order across keys. Dependencies come from the sessions'
 * operations, because the roles drop those that are stable.
 */
function committedWrites(history: SimHistory, scenario: Scenario): Committed {
  const committed = new Map<Key, CommittedWrite[]>();
  const before = previousInSession(scenario);
  const answers = new Map(
    history.flatMap((entry) => (entry.kind === 'answer' ? [[entry.invocation, entry]] : [])),
  );
  const operationsOf = Map.groupBy(history.filter(isOperation), ({ invocation, attempt }) =>
    JSON.stringify([invocation, attempt]),
  );
  const doneBy = new Map<InvocationId, readonly (ReadEntry | WriteEntry)[]>();
  for (const start of history) {
    if (start.kind !== 'attempt' || !ordersAcrossKeys(start.level)) continue;
    const { invocation, attempt } = start;
    const answer = answers.get(invocation);
    if (answer?.attempts !== attempt || answer.failure !== undefined) continue;
    const operations = operationsOf.get(JSON.stringify([invocation, attempt])) ?? [];
    const edges = dagEdges(scenario, start.dag);
    const step = stepOfTry(invocation);
    const inherited = doneBy.get(before.get(step) ?? '') ?? [];
    doneBy.set(step, [...inherited, ...operations]);
    for (const [index, write] of operations.entries()) {
      if (write.kind !== 'write') continue;
      const upstream = nodeAndAncestors(write.node, edges);
      const own = operations.slice(0, index).filter(({ node }) => upstream.has(node));
      const after = [...inherited, ...own].filter(({ key }) => key !== write.key);
      const ofKey = committed.get(write.key) ?? [];
      committed.set(write.key, ofKey);
      ofKey.push({ version: clock(write.version), after });
    }
  }
  return committed;
}

const ordersAcrossKeys = (level: ConsistencyLevel): boolean =>
  level === 'multi-key-causal' || level === 'causal' || level === 'causal-cut';

const isOperation = (entry: HistoryEntry): entry is ReadEntry | WriteEntry =>
  entry.kind === 'read' || entry.kind === 'write';

/** Invocation → the invocation whose session it continues. */
function previousInSession(scenario: Scenario): ReadonlyMap<InvocationId, InvocationId> {
  const previous = new Map<InvocationId, InvocationId>();
  for (const steps of scenario.clients) {
    let last: InvocationId | undefined;
    for (const step of steps) {
      if (step.do !== 'invoke') continue;
      if (step.continuesSession === true && last !== undefined) previous.set(step.invocation, last);
      last = step.invocation;
    }
  }
  return previous;
}

/**
 * Adds a version and everything that it depends on, transitively, through the writes that it
 * contains.
 */
function require(
  requirement: Requirement,
  key: Key,
  version: VectorClock,
  committed: Committed,
): void {
  const before = requirement.get(key) ?? EMPTY_CLOCK;
  if (requirement.has(key) && covers(before, version)) return;
  requirement.set(key, joinClocks(before, version));
  for (const write of committed.get(key) ?? []) {
    if (!covers(version, write.version)) continue;
    for (const { key: dependency, version: bound } of write.after) {
      require(requirement, dependency, clock(bound), committed);
    }
  }
}
