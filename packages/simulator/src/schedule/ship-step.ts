/**
 * The step whose runs book a parcel and are cancelled meanwhile, with and without a shield. Their handler
 * notes what it has been told.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

export interface ShipRun {
  readonly workMs: number;
  /** Its last node throws. */
  readonly fails: boolean;
}

export interface ShipStep {
  readonly do: 'ship';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly isShielded: boolean;
  readonly hasCheckpoint: boolean;
  readonly concurrent?: number | undefined;
  /** From the acceptance of the last run to the one request that cancels them all. */
  readonly cancelsAfterMs: number;
  readonly runs: readonly ShipRun[];
}

export const SHIP_FUNCTIONS = {
  pack: 'packParcel',
  book: 'bookParcel',
  undo: 'recallParcel',
} as const;

/** `booked` and `handled` are counters, and `told` has a {@link HandlerReport}. */
export const shipKeyOf = (name: string, part: 'booked' | 'handled' | 'told'): Key =>
  `~/${name}/${part}`;

export interface HandlerReport {
  /** Whether `results` had that of `book`. */
  readonly isCommitted: boolean;
  /** The sum of the counts in `requests`, and whether one of them had a result. */
  readonly requests: number;
  readonly hasResult: boolean;
}

export function shipDagOf({
  name,
  isShielded,
  hasCheckpoint,
  concurrent,
}: ShipStep): Pick<Dag, 'name' | 'nodes' | 'edges' | 'limits' | 'onFailure'> {
  const nodes = [
    { id: 'pack', function: SHIP_FUNCTIONS.pack },
    { id: 'book', function: SHIP_FUNCTIONS.book, shield: isShielded },
    ...(hasCheckpoint ? [{ id: 'sent', wait: { timeoutMs: 0 } }] : []),
    { id: 'close', function: SHIP_FUNCTIONS.pack },
  ];
  return {
    name,
    nodes,
    edges: nodes.slice(1).map(({ id: to }, at) => ({ from: nodes[at]?.id ?? '', to })),
    onFailure: { function: SHIP_FUNCTIONS.undo },
    limits: concurrent === undefined ? undefined : [{ concurrent }],
  };
}
