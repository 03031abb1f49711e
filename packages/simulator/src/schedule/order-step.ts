/**
 * The step that makes an order fail, and then retries it or leaves it to its `onFailure`, as plain data.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

export interface OrderStep {
  readonly do: 'order';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** Only the first has no `onFailure`. The last has no wait, and its caller waits on any machine. */
  readonly manner: 'retried' | 'handled' | 'synchronous';
  /** The run is cancelled after this time. Otherwise it is resumed, and its last node throws. */
  readonly cancelsAfterMs?: number | undefined;
  /** How long each of its calls takes, and its handler. */
  readonly workMs: number;
  /** How many retries fail again. */
  readonly failingRetries: number;
}

export const ORDER_FUNCTION = 'orderPart';
export const ORDER_HANDLER = 'giveBack';
export const ORDER_WAIT = 'ok';
/** A client is this late with its resume only if it has given up, or after a long series of faults. */
export const ORDER_WAIT_MS = 30_000;

/** A counter for each node and for the handler, and the register `saw` with a {@link HandlerMark}. */
export const orderKeyOf = (name: string, part: string): Key => `~/order/${name}/${part}`;

export interface HandlerMark {
  /** The counter of `reserve`, as the handler has read it. */
  readonly reserved: number;
  /** The nodes whose values its port `results` had. */
  readonly results: readonly string[];
}

/** No edge needs the result of `take` behind the wait. */
export function orderDagOf({
  name,
  manner,
}: OrderStep): Pick<Dag, 'name' | 'nodes' | 'edges' | 'onFailure'> {
  const [take, reserve, ship] = ['take', 'reserve', 'ship'].map((id) => ({
    id,
    function: ORDER_FUNCTION,
  }));
  const wait =
    manner === 'synchronous' ? undefined : { id: ORDER_WAIT, wait: { timeoutMs: ORDER_WAIT_MS } };
  const nodes = [take, reserve, wait, ship].filter((node) => node !== undefined);
  const edges = nodes.slice(1).map(({ id: to }, at) => ({ from: nodes[at]?.id ?? '', to }));
  return {
    name,
    nodes,
    edges,
    ...(manner !== 'retried' && { onFailure: { function: ORDER_HANDLER } }),
  };
}
