/**
 * Decides whether a node runs, once every edge into it is decided (docs/protocol.md#flows).
 */
import type { EncodedValue } from '../base/ids.ts';

export interface DecidedEdge {
  /** Absent for an edge that only orders its nodes. */
  readonly parameter?: string | undefined;
  readonly isTaken: boolean;
  readonly value?: EncodedValue | undefined;
}

export type SkipReason =
  | { readonly because: 'no-edge-taken' | 'no-after-edge-taken' | 'not-rerun' }
  | { readonly because: 'missing-parameter'; readonly parameter: string };

export type NodeDecision =
  | {
      readonly kind: 'run';
      /** By parameter, what the edges bring. An edge that brings nothing still hides a default. */
      readonly values: ReadonlyMap<string, EncodedValue | undefined>;
    }
  | ({ readonly kind: 'skip' } & SkipReason);

/**
 * @param incoming in the order of the DAG's edges
 * @param isNeeded whether the parameter has neither a default nor an argument
 */
export function decideNode(
  incoming: readonly DecidedEdge[],
  isNeeded: (parameter: string) => boolean,
): NodeDecision {
  const values = new Map<string, EncodedValue | undefined>();
  let isAfterTaken = false;
  for (const { parameter, isTaken, value } of incoming) {
    if (!isTaken) continue;
    if (parameter === undefined) isAfterTaken = true;
    else if (!values.has(parameter)) values.set(parameter, value);
  }
  if (incoming.length > 0 && values.size === 0 && !isAfterTaken)
    return { kind: 'skip', because: 'no-edge-taken' };
  if (!isAfterTaken && incoming.some(({ parameter }) => parameter === undefined))
    return { kind: 'skip', because: 'no-after-edge-taken' };
  for (const { parameter } of incoming) {
    if (parameter !== undefined && !values.has(parameter) && isNeeded(parameter))
      return { kind: 'skip', because: 'missing-parameter', parameter };
  }
  return { kind: 'run', values };
}
