/**
 * Decides which edges a node's outcome takes, and what travels along them (docs/protocol.md#flows).
 */
import type { Failure } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import { conditionOf, type ConditionSubject } from './condition.ts';
import type { DagEdge } from './dag.ts';

export type NodeOutcome =
  /** `value` is absent when the function returned nothing. */
  | { readonly status: 'returned'; readonly value: EncodedValue | undefined }
  | { readonly status: 'failed'; readonly failure: Failure }
  | { readonly status: 'skipped' };

/** A failure as conditions and handlers see it. */
export const errorOfFailure = ({ type, detail, node, error }: Failure) => ({
  name: error?.name ?? type,
  message: error?.message ?? detail,
  type,
  node,
});

/**
 * The taken edges, in their order, each with the JSON text that it carries. A result is parsed only if an
 * edge asks about it.
 * @param outgoing all edges from the node
 */
export function takenEdges<Edge extends DagEdge>(
  outgoing: readonly Edge[],
  outcome: NodeOutcome,
): ReadonlyMap<Edge, EncodedValue | undefined> {
  const taken = new Map<Edge, EncodedValue | undefined>();
  if (outcome.status === 'skipped') return taken;
  const isFailed = outcome.status === 'failed';
  const whole = isFailed ? JSON.stringify(errorOfFailure(outcome.failure)) : outcome.value;
  let subject: ConditionSubject | undefined;
  const evaluate = (text: string): unknown => {
    if (subject === undefined) {
      const decoded: unknown = whole === undefined ? undefined : JSON.parse(whole);
      subject = isFailed ? { error: decoded } : { result: decoded };
    }
    const condition = conditionOf(text);
    return condition.about === 'else' ? undefined : condition.evaluate(subject);
  };
  // Thousands of edges may carry one large part.
  let texts: Map<unknown, EncodedValue | undefined> | undefined;
  const textOf = (part: unknown): EncodedValue | undefined => {
    texts ??= new Map();
    if (!texts.has(part)) texts.set(part, JSON.stringify(part));
    return texts.get(part);
  };
  const about = isFailed ? 'error' : 'result';
  const held = new Set(
    outgoing.filter(
      ({ when }) => when !== undefined && conditionOf(when).about === about && evaluate(when),
    ),
  );
  for (const edge of outgoing) {
    const { when, value, parameter } = edge;
    const isUsual = when === undefined || (held.size === 0 && conditionOf(when).about === 'else');
    if (!held.has(edge) && (isFailed || !isUsual)) continue;
    if (parameter === undefined) taken.set(edge, undefined);
    else taken.set(edge, value === undefined ? whole : textOf(evaluate(value)));
  }
  return taken;
}
