/**
 * The name of a run (docs/guides/run-names.md), and the address that it gives.
 */
import type { DagName } from '../base/ids.ts';

export const RUN_NAME_LENGTH_MAX = 200;

/** The runs of one DAG that have this name. */
export interface RunAddress {
  readonly dag: DagName;
  readonly name: string;
}

/**
 * `undefined` for a value that is no name. 7 from a body and "7" from a query are the same order. A number
 * beyond 2^53 has lost digits, and would stand for its neighbours too.
 */
export function runNameOf(value: unknown): string | undefined {
  if (typeof value === 'number')
    return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? String(value) : undefined;
  const isName = typeof value === 'string' && value !== '' && value.length <= RUN_NAME_LENGTH_MAX;
  return isName ? value.toWellFormed() : undefined;
}
