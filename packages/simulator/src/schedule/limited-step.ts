/**
 * The step that sends several runs to a DAG with `limits`, as plain data.
 */
import type { ConsistencyLevel, Dag, RunLimit } from '@stormglass/core';

export interface LimitedRun {
  readonly key: string;
  /** How long each of its two calls takes. */
  readonly workMs: number;
  /** The pause before its request. */
  readonly afterMs: number;
  readonly manner: 'accepted' | 'cancelled' | 'synchronous';
}

export interface LimitedStep {
  readonly do: 'limited';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly limits: readonly RunLimit[];
  /** For how long a run is suspended between its calls, if at all. */
  readonly waitMs?: number | undefined;
  readonly runs: readonly LimitedRun[];
}

export const LIMITED_FUNCTION = 'takeTurn';
export const LIMITED_KEY = 'first.key';
export const LIMITED_NODES = ['first', 'last'] as const;

/** The name of a run's request. That of its call has the node too. */
export const turnNameOf = (
  ...parts: readonly [step: string, index: number, node?: string]
): string => parts.join('/');

export function limitedDagOf({
  name,
  limits,
  waitMs,
}: LimitedStep): Pick<Dag, 'name' | 'nodes' | 'edges' | 'limits'> {
  const [first, last] = LIMITED_NODES.map((id) => ({ id, function: LIMITED_FUNCTION }));
  const wait = waitMs === undefined ? undefined : { id: 'pause', wait: { timeoutMs: waitMs } };
  const nodes = [first, wait, last].filter((node) => node !== undefined);
  const edges = nodes.slice(1).map(({ id: to }, at) => ({ from: nodes[at]?.id ?? '', to }));
  return { name, nodes, edges, limits: [...limits] };
}
