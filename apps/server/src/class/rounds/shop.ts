/**
 * The port through which rounds reach the shop in the class space.
 */
import type { EventRecord } from '@stormglass/contract';
import type { Round } from '@stormglass/control';
import type { Failure, Result } from '@stormglass/core';

export interface Order {
  /** Counts the round's taps from 0. */
  readonly index: number;
  /** An order that is placed again under its key takes effect once. */
  readonly idempotencyKey: string;
}

export interface Receipt {
  /** Absent if the order was refused before it became a run. */
  readonly invocation?: string | undefined;
  readonly attempts?: number | undefined;
  readonly failure?: Failure | undefined;
  /** The trace of a run that has just succeeded, as far as it is known. */
  readonly events: readonly EventRecord[];
  /** The code that this trace shows at the stock. */
  readonly code?: Round['code'];
}

export interface Shop {
  /**
   * Starts the runs together: each commits only when the others have done their work. Resolves with their
   * receipts when all have ended. Never rejects.
   */
  readonly order: (round: Round, orders: readonly Order[]) => Promise<readonly Receipt[]>;
  /** Reads the store. `undefined` if that fails, or the key holds no number. */
  readonly stockOf: (key: string) => Promise<number | undefined>;
  readonly restock: (round: Round) => Promise<Result<unknown>>;
}
