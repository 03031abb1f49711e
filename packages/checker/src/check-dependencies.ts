/**
 * White box: a read must cover its session's earlier reads and their recorded dependencies. A continued
 * session inherits the requirements of its predecessor.
 */
import type { Evidence } from './evidence.ts';
import { type Op, isAfterOwnWrite } from './indexed-history.ts';
import {
  isCovered,
  joinVersions,
  require,
  type Requirement,
  type ShowVersion,
} from './requirement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

const checkedLevels: ReadonlySet<string> = new Set([
  'multi-key-causal',
  'causal',
  'causal-cut',
  'serializable',
]);

export function checkDependencies(evidence: Evidence, show: ShowVersion): readonly Violation[] {
  const { indexed, graph, order } = evidence;
  const { operations } = indexed;
  if (!operations.some(({ operation: read }) => read.kind === 'read' && read.version)) return [];
  const found: Violation[] = [];
  const known: (Requirement | undefined)[] = Array.from({ length: graph.size });
  for (const vertex of order) {
    const op = operations[vertex];
    const inherited = inheritedBy(evidence, known, vertex);
    if (op !== undefined && isChecked(evidence, op)) {
      const problem = problemOf(evidence, op, inherited, show);
      if (problem !== undefined) found.push(problem);
    }
    known[vertex] = op === undefined ? inherited : afterwards(evidence, op, inherited);
  }
  return found;
}

function isChecked({ indexed }: Evidence, op: Op): boolean {
  return !op.isExcluded && checkedLevels.has(indexed.sessions[op.session]?.level ?? '');
}

/** The join of the predecessors' requirements. May be shared with a predecessor: do not mutate. */
function inheritedBy(
  { indexed, graph }: Evidence,
  known: readonly (Requirement | undefined)[],
  vertex: number,
): Requirement | undefined {
  const { operations } = indexed;
  const session = operations[vertex]?.session;
  let inherited: Requirement | undefined;
  let isShared = true;
  for (let at = graph.from[vertex] ?? 0; at < (graph.from[vertex + 1] ?? 0); at += 1) {
    const before = graph.predecessors[at] ?? -1;
    // Requirements follow session order only; a read adds its own through its version.
    const from = operations[before]?.session;
    if (session !== undefined && from !== undefined && from !== session) continue;
    const other = known[before];
    if (other === undefined || other === inherited) continue;
    if (inherited === undefined) {
      inherited = other;
      continue;
    }
    if (isShared) inherited = new Map(inherited);
    isShared = false;
    for (const [key, version] of other) {
      const mine = inherited.get(key);
      inherited.set(key, mine === undefined ? version : joinVersions(mine, version));
    }
  }
  return inherited;
}

function problemOf(
  { indexed }: Evidence,
  read: Op,
  inherited: Requirement | undefined,
  show: ShowVersion,
): Violation | undefined {
  const { operation } = read;
  const bound = inherited?.get(read.key);
  if (operation.kind === 'write' || operation.version === undefined || bound === undefined) return;
  if (isCovered(operation.version, bound) || isAfterOwnWrite(indexed, read)) return undefined;
  const sentence = `${describeOp(read)} as ${show(operation.version)}, below ${show(bound)}`;
  return violation('below-dependency', sentence, [read]);
}

function afterwards(
  evidence: Evidence,
  op: Op,
  inherited: Requirement | undefined,
): Requirement | undefined {
  const { operation } = op;
  if (!isChecked(evidence, op)) return inherited;
  // Reading an own write adds no requirement.
  if (!op.isWrite && isAfterOwnWrite(evidence.indexed, op)) return inherited;
  const added =
    operation.kind === 'read'
      ? operation.version
      : operation.dot && new Map([[operation.dot.writer, operation.dot.count]]);
  if (added === undefined || added.size === 0) return inherited;
  const before = inherited?.get(op.key);
  if (before !== undefined && isCovered(before, added)) return inherited;
  const after: Requirement = new Map(inherited);
  // The dependencies of an own write came from the session, so they are required already.
  if (op.isWrite) after.set(op.key, before === undefined ? added : joinVersions(before, added));
  else require(evidence.indexed, after, op.key, added);
  return after;
}
