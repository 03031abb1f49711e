/** The form of the `limits` of a DAG or a function: its texts, and their parsing. Pure. */
import { dagBody } from '@stormglass/contract';
import type { RunLimit } from '@stormglass/core';

export interface LimitRow {
  readonly kind: 'concurrent' | 'whileSuspended' | 'rate';
  readonly runs: string;
  readonly perMs: string;
  readonly key: string;
}

export interface LimitsForm {
  readonly limits: readonly LimitRow[];
}

export const NEW_LIMIT: LimitRow = { kind: 'concurrent', runs: '1', perMs: '60000', key: '' };

function rowOf({ key = '', concurrent, whileSuspended, runs, perMs }: RunLimit): LimitRow {
  if (concurrent === undefined) return { kind: 'rate', runs: `${runs}`, perMs: `${perMs}`, key };
  const kind = whileSuspended === true ? 'whileSuspended' : 'concurrent';
  return { ...NEW_LIMIT, kind, runs: `${concurrent}`, key };
}

export const limitsFormOf = (limits: readonly RunLimit[] = []): LimitsForm => ({
  limits: limits.map(rowOf),
});

const limitOf = ({ kind, runs, perMs, key }: LimitRow): RunLimit => ({
  ...(key.trim() !== '' && { key: key.trim() }),
  ...(kind === 'rate'
    ? { runs: Number(runs), perMs: Number(perMs) }
    : { concurrent: Number(runs) }),
  ...(kind === 'whileSuspended' && { whileSuspended: true }),
});

const ADVICE: Readonly<Record<string, string>> = {
  key: 'as its key a path such as order.customer',
  concurrent: 'a whole number of runs, at least 1',
  runs: 'a whole number of runs, from 1 to 10,000',
  perMs: 'its period as a whole number of milliseconds, up to one day',
};

/** The field, `null` for none, or a sentence that says what to correct. */
export function limitsOf(form: LimitsForm): RunLimit[] | null | string {
  const limits = form.limits.map(limitOf);
  const [index, field] = dagBody.shape.limits.safeParse(limits).error?.issues[0]?.path ?? [];
  if (index !== undefined) return `Give limit ${Number(index) + 1} ${ADVICE[String(field)]}.`;
  return limits.length === 0 ? null : limits;
}
