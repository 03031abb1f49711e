/** The form of an objective of the cluster, a DAG or a function: its texts, and their parsing. Pure. */
import { type Objective, objective } from '@stormglass/contract';

export interface ObjectiveForm {
  readonly percentile: 'p95Ms' | 'p99Ms';
  readonly limit: string;
  readonly rate: string;
}

export const objectiveFormOf = (given: Objective | undefined): ObjectiveForm => ({
  percentile: given?.p95Ms === undefined ? 'p99Ms' : 'p95Ms',
  limit: String(given?.p95Ms ?? given?.p99Ms ?? ''),
  rate: String(given?.rate ?? ''),
});

/** The objective, `null` for none, or a sentence that says what to correct. */
export function objectiveOf({ percentile, limit, rate }: ObjectiveForm): Objective | null | string {
  const hasRate = rate.trim() !== '';
  if (limit.trim() === '') return hasRate ? 'A rate needs a limit.' : null;
  const parsed = objective.safeParse({
    [percentile]: Number(limit),
    ...(hasRate && { rate: Number(rate) }),
  });
  if (parsed.success) return parsed.data;
  return parsed.error.issues[0]?.path[0] === 'rate'
    ? 'Give the rate as a number above 0.'
    : 'Give the limit as a number of milliseconds, above 0 and up to ten minutes.';
}
