/**
 * The attempts that may have committed a use of the queried keys, each with its steps.
 */
import { type Key, parseCallAddress } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { QueriedEntry } from '../history/service-entries.ts';
import { ROWS_RUN } from '../schedule/query-steps.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { invocationsOf } from './recorded-invocations.ts';

/** A value is JSON text, or `undefined` for none. */
export interface RowAccess {
  readonly kind: 'get' | 'write';
  readonly key: Key;
  readonly value: string | undefined;
  readonly mayExpire?: boolean;
  readonly isValidated?: boolean;
}

export interface RowRun {
  readonly id: string;
  readonly isSerializable: boolean;
  readonly begunAtUs: number;
  /** `Infinity` if nobody knows whether it has committed. */
  readonly committedByUs: number;
  readonly steps: (RowAccess | QueriedEntry)[];
}

export function rowRunsIn(history: SimHistory, scenario: Scenario): readonly RowRun[] {
  const runs = new Map<string, RowRun>();
  for (const invocation of invocationsOf(history, scenario)) {
    const { id, level, begunAtUs = 0, answeredAtUs = Infinity } = invocation;
    const last = invocation.attempts.find(({ status }) => status !== 'abandoned');
    if (last === undefined || !id.startsWith(ROWS_RUN)) continue;
    const committedByUs = last.status === 'committed' ? answeredAtUs : Infinity;
    const isSerializable = level === 'serializable';
    runs.set(`${id}.${last.number}`, { id, isSerializable, begunAtUs, committedByUs, steps: [] });
  }
  const stepsOf = (site: { invocation: string; attempt: number } | undefined) =>
    site && runs.get(`${site.invocation}.${site.attempt}`)?.steps;
  for (const entry of history) {
    if (entry.kind === 'queried') stepsOf(parseCallAddress(entry.call ?? ''))?.push(entry);
    else if (entry.kind === 'seen')
      for (const [at, key] of entry.keys.entries())
        stepsOf(parseCallAddress(entry.call))?.push({ kind: 'get', key, value: entry.values[at] });
    else if (entry.kind === 'write-result') {
      const { key, write, capsule } = entry;
      const put = write.type === 'put' ? write : undefined;
      const mayExpire =
        capsule.kind === 'register' &&
        capsule.writes.some((candidate) => candidate.expiresAtMs !== undefined);
      const isValidated = put?.isValidated === true;
      stepsOf(entry)?.push({ kind: 'write', key, value: put?.value, mayExpire, isValidated });
    }
  }
  return [...runs.values()];
}
