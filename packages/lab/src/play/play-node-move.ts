/**
 * Plays a line that names a node. At another level or in another order the function may ask for something
 * else, so the line is aligned with the lines after it: a step that a later line names is left to that line.
 */
import { formatMove, type Move, type NodeMove, verbOf } from '@stormglass/contract/lab';
import { isNestedPath, type NodeId, topNodeOf } from '@stormglass/core';
import { type GatedCall, isEnd, isMail, isRead } from './gated-call.ts';
import { type MoveOutcome, skipped } from './move-outcome.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';

const describe = ({ node, operation, keys }: NodeMove): string =>
  `${node} ${verbOf(operation)} ${isMail(operation) ? 'a message' : keys.join(', ')}`.trimEnd();

/** Events do not say how a key was read, so all reads match each other. A line may leave out its keys. */
function matches(line: NodeMove, actual: NodeMove): boolean {
  if (line.operation !== actual.operation && !(isRead(line.operation) && isRead(actual.operation)))
    return false;
  const keys = new Set(line.keys);
  return (
    keys.size === 0 ||
    (keys.size === actual.keys.length && actual.keys.every((key) => keys.has(key)))
  );
}

/** The node's lines up to the end of its call. */
function linesOf({ run, node }: GatedCall, later: readonly Move[]): NodeMove[] {
  const own = later
    .filter((move) => move.kind === 'node')
    .filter((move) => move.run === run.name && move.node === node);
  const end = own.findIndex(({ operation }) => isEnd(operation));
  return end === -1 ? own : own.slice(0, end + 1);
}

export async function playNodeMove(
  stage: Stage,
  move: NodeMove,
  later: readonly Move[],
): Promise<MoveOutcome> {
  const run = stage.run(move.run);
  if (run === undefined) return skipped(`There is no run ${move.run}.`);
  if (!run.placement.has(topNodeOf(move.node)))
    return skipped(`The run ${run.name} has no node ${move.node}.`);
  if (stage.call(run, move.node)?.next === undefined) await catchUp(stage, run, move.node, later);
  const call = stage.call(run, move.node);
  if (call?.next === undefined) return skipped(whyNotReady(stage, run, move.node));
  const { worker } = call;
  if (move.operation !== 'call') return { ...(await playAccess(stage, call, move, later)), worker };
  const parts = await playCall(stage, call);
  return { status: 'played', move: { ...move, worker }, worker, parts: parts.map(formatMove) };
}

/** Plays the start, returns and messages that a node waits for, if the schedule leaves them out. */
async function catchUp(
  stage: Stage,
  run: Run,
  node: NodeId,
  later: readonly Move[],
  visited = new Set<NodeId>(),
): Promise<void> {
  const isNamed = (move: Move): boolean =>
    later.some((other) => other.kind === move.kind && formatMove(other) === formatMove(move));
  visited.add(node);
  if (stage.canStart(run) && !isNamed({ kind: 'start', run: run.name }))
    await stage.time.run(0, () => stage.start(run));
  for (const upstream of run.upstreamOf(node)) {
    if (run.results.has(upstream) || visited.has(upstream)) continue;
    await catchUp(stage, run, upstream, later, visited);
    const call = stage.call(run, upstream);
    if (call?.next?.operation === 'return' && linesOf(call, later).length === 0)
      await stage.advance(call);
  }
  const name = `${run.name}.${node}`;
  stage.gate.deliverAll(({ choice: { move } }) => {
    if ((move.kind !== 'mail' && move.kind !== 'trigger') || isNamed(move)) return false;
    return move.kind === 'mail'
      ? move.to === name || move.from === name
      : move.run === run.name && move.to === topNodeOf(node);
  });
  await stage.time.settle();
}

function whyNotReady(stage: Stage, run: Run, node: NodeId): string {
  if (run.status === 'planned') return `${node} cannot come before the start of ${run.name}.`;
  if (run.results.has(node)) return `${node} has already returned.`;
  if (run.skipped.has(node) || run.skipped.has(topNodeOf(node))) return `${node} was skipped.`;
  if (run.status === 'succeeded') return `The run has ended without ${node}.`;
  if (run.backingOff.has(node))
    return `${node} waits for its retry, which a \`wait\` step triggers.`;
  if (run.hasEnded) return `The run has failed: ${run.state().error?.detail}`;
  const [open] = run.segments.waits;
  if (open !== undefined)
    return `The run is suspended at ${open.node}, which a \`resume\` or \`wait\` step ends.`;
  if (stage.call(run, node) !== undefined) return `${node} is still waiting for an answer.`;
  const missing = run
    .upstreamOf(node)
    .filter((upstream) => !run.results.has(upstream) && !run.skipped.has(upstream));
  if (missing.length === 0 && isNestedPath(node))
    return `${topNodeOf(node)} has not called ${node}.`;
  if (missing.length === 0) return `A result that ${node} needs has not reached it.`;
  const order = `${node} cannot come before ${missing.join(' and ')}.`;
  return run.attempt > 1 ? `The run has restarted, and ${order}` : order;
}

/** Resolves to the moves that it has made. */
async function playCall(stage: Stage, call: GatedCall): Promise<Move[]> {
  const { run, node } = call;
  const parts: Move[] = [];
  do {
    if (call.move !== undefined) parts.push(call.move);
    await stage.advance(call);
    const sent = stage.gate.deliverAll(({ choice: { move } }) =>
      move.kind === 'mail'
        ? move.from === `${run.name}.${node}`
        : move.kind === 'trigger' && move.run === run.name && move.from === topNodeOf(node),
    );
    parts.push(...sent);
    if (sent.length > 0) await stage.time.settle();
  } while (call.next !== undefined && call.next.operation !== 'sleep');
  return parts;
}

async function playAccess(
  stage: Stage,
  call: GatedCall,
  line: NodeMove,
  later: readonly Move[],
): Promise<MoveOutcome> {
  let outcome = skipped(`${line.node} is still waiting for an answer.`);
  let extra: NodeMove | undefined;
  for (let { move } = call; move !== undefined; { move } = call) {
    if (matches(line, move)) {
      await stage.advance(call);
      return extra === undefined
        ? { status: 'played', move }
        : { status: 'changed', move, reason: `${describe(extra)} first.` };
    }
    const refusal = whyNotInstead(line, move, linesOf(call, later));
    if (refusal !== undefined) return outcome.status === 'skipped' ? skipped(refusal) : outcome;
    // A line stands in for one other access at most, but a node's end takes along all that are left.
    if (extra !== undefined && !isEnd(line.operation)) break;
    await stage.advance(call);
    outcome = { status: 'changed', move, reason: `${describe(move)} instead.` };
    if (move.keys.length > 0) extra = move;
  }
  return outcome;
}

/** Why the node's actual next move cannot take the place of the line; `undefined` if it can. */
function whyNotInstead(
  line: NodeMove,
  actual: NodeMove,
  later: readonly NodeMove[],
): string | undefined {
  if (isEnd(actual.operation))
    return isEnd(line.operation) ? undefined : `${describe(actual)} without this step.`;
  return later.some((other) => matches(other, actual)) ? `${describe(actual)} next.` : undefined;
}
