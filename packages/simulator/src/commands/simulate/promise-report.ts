/**
 * Says how many schedules of a sweep have met each promise.
 */
import { OF_MACHINES, OF_SINGLE_SERVER, PROMISES } from '../../checks/promises.ts';
import type { SweepOptions } from './sweep-options.ts';
import type { Tally } from './tally.ts';

/** The size of the default sweep. A smaller one may miss the rarest promise by chance. */
const CONCLUSIVE_SCHEDULES = 1_400;

export interface PromiseReport {
  readonly text: string;
  /** False if the sweep was large enough to meet every promise, and has not. */
  readonly isComplete: boolean;
}

export function reportPromises(
  {
    schedules,
    metAlone,
    metWithMachines,
  }: Pick<Tally, 'schedules' | 'metAlone' | 'metWithMachines'>,
  { machines, hasReplicas }: Pick<SweepOptions, 'machines' | 'hasReplicas'>,
): PromiseReport {
  const rows = Object.entries(PROMISES).map(([promise, rule]) => {
    const counts = [metAlone, metWithMachines].map((met) => met.get(promise) ?? 0);
    const line = `${counts.map((count) => `${count}`.padStart(9)).join('')}  ${rule.padEnd(6)}${promise}`;
    return { promise, line, isMet: counts.some((count) => count > 0) };
  });
  const isOutOfReach = (promise: string): boolean =>
    machines !== undefined &&
    ((machines > 0 && OF_SINGLE_SERVER.has(promise)) || (machines < 2 && OF_MACHINES.has(promise)));
  const unmet = rows.filter(({ promise, isMet }) => !isMet && !isOutOfReach(promise));
  // With replicas in every schedule, no single server has its services.
  const isConclusive =
    schedules >= CONCLUSIVE_SCHEDULES && (hasReplicas !== true || (machines ?? 0) > 0);
  const verdict = isConclusive
    ? unmet.map(({ promise }) => `Error: no schedule met the promise that ${promise}`)
    : unmet.length > 0
      ? [`No schedule met ${unmet.length} of the promises, which is not an error in such a sweep`]
      : [];
  const shown = isConclusive ? rows : rows.filter(({ isMet }) => isMet);
  const head = ['Schedules that met each promise:', '    alone machines  rule'];
  const lines = [...(shown.length > 0 ? head : []), ...shown.map(({ line }) => line), ...verdict];
  return { text: `${lines.join('\n')}\n`, isComplete: !isConclusive || unmet.length === 0 };
}
