/**
 * Decides which edges a node's outcome takes, and what travels along them (docs/internals/runs.md#flows).
 */
import { type Failure, type Result, succeed } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import { conditionOf, isTimeoutEdge } from './condition.ts';
import type { DagEdge } from './dag.ts';
import { type ConditionSubject, evaluate, isTruthy } from './expression.ts';
import { textOfPart } from '../base/response-head.ts';

export type NodeOutcome =
  /** `value` is absent when the function returned nothing. Only a wait can be timed out. */
  | {
      readonly status: 'returned';
      readonly value: EncodedValue | undefined;
      readonly isTimedOut?: true | undefined;
    }
  | { readonly status: 'failed'; readonly failure: Failure }
  | { readonly status: 'skipped' };

/** A failure as conditions and handlers see it. */
export const errorOfFailure = ({ type, detail, node, error, hasCommitted }: Failure) => ({
  name: error?.name ?? type,
  message: error?.message ?? detail,
  ...(error?.code !== undefined && { code: error.code }),
  type,
  node,
  ...(hasCommitted === true && { hasCommitted }),
});

const OF_REQUEST = new Set<string | undefined>(['missing-in-request', 'unfit-in-request']);

/**
 * Whether the failure ends the whole run, bypassing retries and error edges. This applies to an invalid
 * condition, and to a request field that a block refuses
 * (docs/reference/blocks.md#a-request-that-does-not-fit).
 */
export const isUncaught = ({ type, error }: Failure): boolean =>
  type === 'invalid-condition' ||
  (error?.code === 'bad-field' && OF_REQUEST.has(error.cause?.code));

/**
 * The taken edges, in their order, each with the JSON text that it carries. A result is parsed only if an
 * edge asks about it.
 * @param outgoing all edges from the node
 */
export function takenEdges<Edge extends DagEdge>(
  outgoing: readonly Edge[],
  outcome: NodeOutcome,
): Result<ReadonlyMap<Edge, EncodedValue | undefined>> {
  const taken = new Map<Edge, EncodedValue | undefined>();
  if (outcome.status === 'skipped') return succeed(taken);
  const isFailed = outcome.status === 'failed';
  if (isFailed && isUncaught(outcome.failure)) return succeed(taken);
  const whole = isFailed ? JSON.stringify(errorOfFailure(outcome.failure)) : outcome.value;
  let subject: ConditionSubject | undefined;
  let decoded: unknown;
  const valueOf = (text: string): Result<unknown> => {
    if (subject === undefined) {
      decoded = whole === undefined ? undefined : JSON.parse(whole);
      subject = isFailed ? { error: decoded } : { result: decoded };
    }
    const condition = conditionOf(text);
    return 'expression' in condition ? evaluate(condition, subject) : succeed(undefined);
  };
  // Memoize the JSON text, because thousands of edges may carry the same large value.
  let texts: Map<unknown, EncodedValue | undefined> | undefined;
  const textOf = (part: unknown): EncodedValue | undefined => {
    texts ??= new Map();
    if (!texts.has(part)) texts.set(part, textOfPart(whole ?? '', decoded, part));
    return texts.get(part);
  };
  const about = isFailed ? 'error' : 'result';
  const held = new Set(!isFailed && outcome.isTimedOut ? outgoing.filter(isTimeoutEdge) : []);
  const onlyHeld = isFailed || held.size > 0;
  for (const edge of held.size > 0 ? [] : outgoing) {
    if (edge.when === undefined || conditionOf(edge.when).about !== about) continue;
    const holds = valueOf(edge.when);
    if (!holds.ok) return holds;
    if (isTruthy(holds.value)) held.add(edge);
  }
  for (const edge of outgoing) {
    const { when, value, parameter } = edge;
    const isUsual = when === undefined || (held.size === 0 && conditionOf(when).about === 'else');
    if (!held.has(edge) && (onlyHeld || !isUsual)) continue;
    if (parameter === undefined) taken.set(edge, undefined);
    else if (value === undefined) taken.set(edge, whole);
    else {
      const part = valueOf(value);
      if (!part.ok) return part;
      taken.set(edge, textOf(part.value));
    }
  }
  return succeed(taken);
}

/** Whether the `while` condition of `repeat` holds. It is evaluated like the condition of an edge. */
export function holdsOf(when: string, outcome: NodeOutcome): Result<boolean> {
  const taken = takenEdges([{ from: '', to: '', when }], outcome);
  return taken.ok ? succeed(taken.value.size > 0) : taken;
}
