/**
 * The step that bills each customer of a list, fails, and is retried while the list and its node change.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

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
  /**
   * Each request has the first of its lists as an argument. An item then waits between its payment and its
   * receipt, and the run fails there, so that the checkpoint has an unfinished list. Needs `hasEachKey`.
   */
  readonly isGiven?: boolean | undefined;
  readonly concurrency: number;
  readonly workMs: number;
  /** The first run and its retries. All but the last fail after their payments. */
  readonly runs: readonly BillRun[];
}

export const BILL_FUNCTIONS = {
  due: 'listDue',
  bill: 'billCustomer',
  close: 'closeBooks',
  receipt: 'writeReceipt',
} as const;

/** It has a value if an item has continued from the checkpoint of another. */
export const mixUpKeyOf = (name: string): Key => `~/${name}/mixed-up`;

/** One item of a given list. */
export const BILLED_ITEM: Pick<Dag, 'name' | 'nodes' | 'edges'> = {
  name: 'billed-item',
  nodes: [
    { id: 'pay', function: BILL_FUNCTIONS.bill },
    { id: 'pause', wait: { timeoutMs: 50 } },
    { id: 'receipt', function: BILL_FUNCTIONS.receipt },
  ],
  edges: [
    { from: 'pay', to: 'pause' },
    { from: 'pay', to: 'receipt', parameter: 'payer' },
    { from: 'pause', to: 'receipt', when: 'timeout' },
  ],
};

export const billNodeOf = (isRenamed: boolean): string => (isRenamed ? 'charge' : 'bill');

export function billDagOf(
  { name, hasEachKey, isGiven = false, concurrency }: BillStep,
  isRenamed: boolean,
): Pick<Dag, 'name' | 'nodes' | 'edges'> {
  const bill = billNodeOf(isRenamed);
  const own = isRenamed ? `${name}-renamed` : name;
  const list = { id: bill, each: 'customer', concurrency, ...(hasEachKey && { eachKey: 'id' }) };
  if (isGiven) return { name: own, nodes: [{ ...list, dag: BILLED_ITEM.name }], edges: [] };
  return {
    name: own,
    nodes: [
      { id: 'due', function: BILL_FUNCTIONS.due },
      { ...list, function: BILL_FUNCTIONS.bill },
      { id: 'close', function: BILL_FUNCTIONS.close },
    ],
    edges: [
      { from: 'due', to: bill, parameter: 'customer' },
      { from: bill, to: 'close' },
    ],
  };
}
