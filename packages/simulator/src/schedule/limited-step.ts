/**
 * The step that sends several runs to a DAG with `limits`, as plain data.
 */
import type { ConsistencyLevel, Dag, Key, RunLimit } from '@stormglass/core';

export interface LimitedRun {
  /** Its value at the `key` of a limit. */
  readonly key?: string | number | null | { readonly ref: Key } | undefined;
  /** How long each of its two calls takes. */
  readonly workMs: number;
  /** The pause before its request. */
  readonly afterMs: number;
  /**
   * A `keyed` one is synchronous, with an idempotency key. Its request is sent again: as it is after a
   * result, and as an asynchronous one after a 429. The client sends its next request while a `beside` one
   * runs, which is synchronous too. A `started` one comes from `cloud.start`, and the last three from a
   * schedule and from a key trigger without or with `on`.
   */
  readonly manner:
    | 'accepted'
    | 'cancelled'
    | 'synchronous'
    | 'keyed'
    | 'beside'
    | 'dry'
    | 'started'
    | 'scheduled'
    | 'triggered'
    | 'told';
  /** Its last node throws, which starts a handler. */
  readonly fails?: boolean | undefined;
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
  /** The client's last action. */
  readonly finally?:
    | 'resumes all'
    | 'cancels all'
    | 'lifts the limits'
    | 'tightens the limits'
    | undefined;
}

export const isOfTrigger = ({ manner }: Pick<LimitedRun, 'manner'>): boolean =>
  manner === 'scheduled' || manner === 'triggered' || manner === 'told';

/** Whether the client's request only leads to the run, so that nobody could be refused. */
export const hasNoCaller = (run: Pick<LimitedRun, 'manner'>): boolean =>
  run.manner === 'started' || isOfTrigger(run);

export const tightened = (limit: RunLimit): RunLimit =>
  limit.runs === undefined ? { ...limit, concurrent: 1 } : { ...limit, runs: 1 };

export const LIMITED_FUNCTION = 'takeTurn';
export const LIMITED_HANDLER = 'endTurn';
export const LIMITED_STARTER = 'startTurn';
export const LIMITED_KEY = 'first.key';
export const LIMITED_NODES = ['first', 'last'] as const;
export const LIMITED_WAIT = 'pause';
export const HANDLER_WORK_MS = 200;

/** The name of a run's request. That of its call has the node too. */
export const turnNameOf = (
  ...parts: readonly [step: string, index: number, node?: string]
): string => parts.join('/');

/** The value under which a limit has to count the run; `undefined` for those that have none. */
export const countOf = ({ key }: Pick<LimitedRun, 'key'>): string | undefined =>
  typeof key === 'object' ? key?.ref : key?.toString();

/** The value that a call, or a handler, leaves under {@link turnMarkKeyOf}. */
export interface TurnMark {
  readonly atUs: number;
  /** The calls of the same count whose writes it has read. */
  readonly saw: readonly string[];
}

export const turnMarkKeyOf = (call: string): Key => `~/turn/${call}`;

export function limitedDagOf({
  name,
  limits,
  waitMs,
  runs,
}: LimitedStep): Pick<Dag, 'name' | 'nodes' | 'edges' | 'limits' | 'onFailure'> {
  const [first, last] = LIMITED_NODES.map((id) => ({ id, function: LIMITED_FUNCTION }));
  const wait = waitMs === undefined ? undefined : { id: LIMITED_WAIT, wait: { timeoutMs: waitMs } };
  const nodes = [first, wait, last].filter((node) => node !== undefined);
  const edges = nodes.slice(1).map(({ id: to }, at) => ({ from: nodes[at]?.id ?? '', to }));
  const handler = runs.some(({ fails }) => fails) && { onFailure: { function: LIMITED_HANDLER } };
  return { name, nodes, edges, limits: [...limits], ...handler };
}
