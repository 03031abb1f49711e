/**
 * Run names (docs/guides/run-names.md), and the addresses that refer to runs by name.
 */
import type { DagName } from '../base/ids.ts';

export const RUN_NAME_LENGTH_MAX = 200;

/** The runs of one DAG that have this name. */
export interface RunAddress {
  readonly dag: DagName;
  readonly name: string;
}

/**
 * Converts a value to a run name, or returns `undefined` if it cannot be one. 7 from a body and "7" from a
 * query give the same name. A number above 2^53 is refused, because it has lost digits and would match its
 * neighbors too.
 */
export function runNameOf(value: unknown): string | undefined {
  if (typeof value === 'number')
    return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? String(value) : undefined;
  const isName = typeof value === 'string' && value !== '' && value.length <= RUN_NAME_LENGTH_MAX;
  return isName ? value.toWellFormed() : undefined;
}
