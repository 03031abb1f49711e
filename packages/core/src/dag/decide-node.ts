/**
 * Decides whether a node runs, once every edge into it is decided (docs/internals/runs.md#flows).
 */
import type { EncodedValue, NodeId } from '../base/ids.ts';
import type { DagEdge } from './dag.ts';

export interface DecidedEdge extends Pick<DagEdge, 'from' | 'parameter' | 'required'> {
  readonly isTaken: boolean;
  readonly value?: EncodedValue | undefined;
}

export type SkipReason =
  | { readonly because: 'no-edge-taken' | 'no-after-edge-taken' | 'not-rerun' }
  | { readonly because: 'missing-parameter'; readonly parameter: string }
  | { readonly because: 'required-edge-not-taken'; readonly from: NodeId };

export type NodeDecision =
  | {
      readonly kind: 'run';
      /**
       * The values that the taken edges carry, by parameter. An edge without a value still overrides a
       * default.
       */
      readonly values: ReadonlyMap<string, EncodedValue | undefined>;
    }
  | ({ readonly kind: 'skip' } & SkipReason);

/**
 * The ordering edges (edges without a parameter) of which at least one must be taken.
 *
 * Required edges do not count as alternatives. Otherwise a required reservation could let the node run
 * despite a refused approval. If the only edge besides the required ones has `required: false`, it has no
 * alternative, so it is simply optional.
 */
export function afterAlternatives<Edge extends Pick<DagEdge, 'parameter' | 'required'>>(
  incoming: readonly Edge[],
): readonly Edge[] {
  const after = incoming.filter(({ parameter }) => parameter === undefined);
  const others = after.filter(({ required }) => required !== true);
  const isOptional = after.length > 1 && others.length === 1 && others[0]?.required === false;
  return isOptional ? [] : others;
}

const isNoneTaken = (edges: readonly DecidedEdge[]): boolean =>
  edges.length > 0 && !edges.some(({ isTaken }) => isTaken);

/**
 * @param incoming in the order of the DAG's edges
 * @param isNeeded whether the parameter has neither a default nor an argument
 */
export function decideNode(
  incoming: readonly DecidedEdge[],
  isNeeded: (parameter: string) => boolean,
): NodeDecision {
  const values = new Map<string, EncodedValue | undefined>();
  let hasAfter = false;
  for (const { from, parameter, required, isTaken, value } of incoming) {
    hasAfter ||= parameter === undefined;
    if (!isTaken && required === true)
      return { kind: 'skip', because: 'required-edge-not-taken', from };
    if (isTaken && parameter !== undefined && !values.has(parameter)) values.set(parameter, value);
  }
  if (isNoneTaken(incoming)) return { kind: 'skip', because: 'no-edge-taken' };
  if (hasAfter && isNoneTaken(afterAlternatives(incoming)))
    return { kind: 'skip', because: 'no-after-edge-taken' };
  for (const { parameter } of incoming) {
    if (parameter !== undefined && !values.has(parameter) && isNeeded(parameter))
      return { kind: 'skip', because: 'missing-parameter', parameter };
  }
  return { kind: 'run', values };
}
