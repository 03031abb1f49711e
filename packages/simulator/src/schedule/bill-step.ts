/**
 * The step that bills each customer of a list, fails, and is retried while the list and its node change.
 */
import type { ConsistencyLevel, Dag } from '@stormglass/core';

export interface BillRun {
  /** The customers who are due in its first attempt, and in the later ones. */
  readonly lists: readonly [readonly string[], readonly string[]];
  /** It runs the version of the DAG in which the list's node has another id. */
  readonly isRenamed: boolean;
  readonly cancelsAfterMs?: number | undefined;
}

export interface BillStep {
  readonly do: 'bill';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly hasEachKey: boolean;
  readonly concurrency: number;
  readonly workMs: number;
  /** The first run and its retries. All but the last fail after their list. */
  readonly runs: readonly BillRun[];
}

export const BILL_FUNCTIONS = {
  due: 'listDue',
  bill: 'billCustomer',
  close: 'closeBooks',
} as const;

export const billNodeOf = (isRenamed: boolean): string => (isRenamed ? 'charge' : 'bill');

export function billDagOf(
  { name, hasEachKey, concurrency }: BillStep,
  isRenamed: boolean,
): Pick<Dag, 'name' | 'nodes' | 'edges'> {
  const bill = billNodeOf(isRenamed);
  return {
    name: isRenamed ? `${name}-renamed` : name,
    nodes: [
      { id: 'due', function: BILL_FUNCTIONS.due },
      {
        id: bill,
        function: BILL_FUNCTIONS.bill,
        each: 'customer',
        concurrency,
        ...(hasEachKey && { eachKey: 'id' }),
      },
      { id: 'close', function: BILL_FUNCTIONS.close },
    ],
    edges: [
      { from: 'due', to: bill, parameter: 'customer' },
      { from: bill, to: 'close' },
    ],
  };
}
