/**
 * The step in which a webhook fails, and its sender delivers it again while somebody retries the failed runs.
 */
import type { ConsistencyLevel, Dag } from '@stormglass/core';
import { ORDER_FUNCTION } from './order-step.ts';

export interface RedeliveryStep {
  readonly do: 'redelivery';
  /** Unique in the scenario. It is the name of the DAG, and the id of the event. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** The endpoint answers 202, so a failed delivery keeps its key. */
  readonly isAsync: boolean;
  readonly workMs: number;
  readonly failingDeliveries: number;
  /** A retry fails before the race begins. */
  readonly hasFailingRetry: boolean;
  /** How long after the retries the redelivery is sent. If it is negative, the redelivery is first. */
  readonly redeliversAfterMs: number;
}

export const redeliveryDagOf = ({
  name,
}: RedeliveryStep): Pick<Dag, 'name' | 'nodes' | 'edges'> => ({
  name,
  nodes: [{ id: 'ship', function: ORDER_FUNCTION }],
  edges: [],
});
