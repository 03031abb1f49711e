/**
 * The meaning of conditions, joins, error edges and retries (docs/protocol.md#flows), written without the
 * product's code. It is given the outcomes that calls had, and says which calls must have been made.
 */
import { type DagEdge, type DagNode, must, type NodeId } from '@stormglass/core';
import type { ScenarioDag } from '../schedule/scenario.ts';

export interface SeenError {
  readonly name: string;
  readonly message: string;
  readonly type: string;
  readonly node: NodeId;
}

export type SeenOutcome =
  | { readonly result: unknown; readonly error?: undefined }
  | { readonly result?: undefined; readonly error: SeenError };

/** `open`: the node, or one before it, has no outcome in this attempt. */
type NodeState = SeenOutcome | 'skipped' | 'open';

export interface FlowWorld {
  /** The caller's arguments. */
  readonly argumentsOf: (node: NodeId) => Readonly<Record<string, unknown>>;
  readonly requiredOf: (node: DagNode) => readonly string[];
  /** `undefined` if the call has not ended. */
  readonly call: (
    node: NodeId,
    retry: number,
    values: Readonly<Record<string, unknown>>,
  ) => SeenOutcome | undefined;
}

export interface PlayedFlow {
  readonly isComplete: boolean;
  /** The errors that fail the run. */
  readonly unhandled: readonly SeenError[];
  /** The sinks that have succeeded. */
  readonly results: ReadonlyMap<NodeId, unknown>;
}

const member = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

/** All expressions of the drawn flows. */
const EXPRESSIONS = new Map<string, (outcome: SeenOutcome) => unknown>([
  ['result.n', ({ result }) => member(result, 'n')],
  ['result.missing', () => undefined],
  ['result.n > 1', ({ result }) => Number(member(result, 'n')) > 1],
  ['result.n == 1', ({ result }) => member(result, 'n') === 1],
  ['error', ({ error }) => error],
  ['error.name', ({ error }) => error?.name],
  ["error.name == 'Busy'", ({ error }) => error?.name === 'Busy'],
  ["error.type == 'timeout'", ({ error }) => error?.type === 'timeout'],
]);

const UNCAUGHT = new Set(['unavailable', 'overloaded', 'cancelled']);

const evaluate = (text: string, outcome: SeenOutcome): unknown =>
  must(EXPRESSIONS.get(text), `the interpreter knows ${text}`)(outcome);

const isAboutError = ({ when }: DagEdge): boolean => when?.startsWith('error') === true;

function isTaken(edge: DagEdge, state: NodeState | undefined, all: readonly DagEdge[]): boolean {
  if (typeof state !== 'object' || isAboutError(edge) !== (state.error !== undefined)) return false;
  if (UNCAUGHT.has(state.error?.type ?? '')) return false;
  if (edge.when === undefined) return true;
  if (edge.when !== 'else') return Boolean(evaluate(edge.when, state));
  return !all.some(
    (other) =>
      other.from === edge.from && other.when?.startsWith('result') && isTaken(other, state, all),
  );
}

function callWithRetries(
  { id, retry: policy }: DagNode,
  values: Readonly<Record<string, unknown>>,
  world: FlowWorld,
): NodeState {
  for (let retry = 0; ; retry += 1) {
    const outcome = world.call(id, retry, values);
    if (outcome?.error === undefined) return outcome ?? 'open';
    const holds = policy?.when === undefined || Boolean(evaluate(policy.when, outcome));
    if (retry >= (policy?.maxRetries ?? 0) || !holds || UNCAUGHT.has(outcome.error.type))
      return outcome;
  }
}

/** @param dag its nodes are in topological order */
export function playFlow({ nodes, edges }: ScenarioDag, world: FlowWorld): PlayedFlow {
  const states = new Map<NodeId, NodeState>();
  const isNowTaken = (edge: DagEdge): boolean => isTaken(edge, states.get(edge.from), edges);
  const stateOf = (node: DagNode): NodeState => {
    const incoming = edges.filter(({ to }) => to === node.id);
    if (incoming.some(({ from }) => states.get(from) === 'open')) return 'open';
    const came = incoming.filter(isNowTaken);
    const values = { ...node.arguments, ...world.argumentsOf(node.id) };
    for (const { from, parameter, value } of came.toReversed()) {
      const outcome = states.get(from);
      if (parameter === undefined || typeof outcome !== 'object') continue;
      values[parameter] =
        value === undefined ? (outcome.error ?? outcome.result) : evaluate(value, outcome);
    }
    const isOrder = ({ parameter }: DagEdge): boolean => parameter === undefined;
    const isLacking = (name: string): boolean =>
      !(name in values) && incoming.some(({ parameter }) => parameter === name);
    if (incoming.length > 0 && came.length === 0) return 'skipped';
    if (incoming.some(isOrder) && !came.some(isOrder)) return 'skipped';
    return world.requiredOf(node).some(isLacking)
      ? 'skipped'
      : callWithRetries(node, values, world);
  };
  for (const node of nodes) states.set(node.id, stateOf(node));
  const unhandled: SeenError[] = [];
  const results = new Map<NodeId, unknown>();
  for (const [id, state] of states) {
    if (typeof state !== 'object') continue;
    const outgoing = edges.filter(({ from }) => from === id);
    if (state.error === undefined) {
      if (outgoing.every(isAboutError)) results.set(id, state.result);
    } else if (outgoing.filter(isNowTaken).every(({ to }) => states.get(to) === 'skipped'))
      unhandled.push(state.error);
  }
  return { isComplete: ![...states.values()].includes('open'), unhandled, results };
}
