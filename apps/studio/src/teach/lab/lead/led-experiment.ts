/** How a follower's Lab takes over the presenter's experiment. Pure. */
import type { Experiment } from '@stormglass/contract/lab';
import type { OpenLab } from '../lab-store.ts';

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * Consent is given to code, so it lasts from step to step, and ends when a function or the rule changes.
 * Unchanged fields keep their identity, so that a step neither restarts a search nor forgets the plays.
 */
export function continuationOf(
  open: Pick<OpenLab, 'id' | 'experiment' | 'isTrusted'> | undefined,
  led: Experiment,
): { readonly experiment: Experiment; readonly isTrusted: boolean; readonly id?: number } {
  if (
    open === undefined ||
    !isSame(open.experiment.functions, led.functions) ||
    !isSame(open.experiment.rule?.source, led.rule?.source)
  )
    return { experiment: led, isTrusted: false };
  const fields = new Map<string, unknown>(Object.entries(led));
  const unchanged = Object.entries(open.experiment).filter(([name, value]) =>
    isSame(value, fields.get(name)),
  );
  const experiment = { ...led, ...Object.fromEntries(unchanged) };
  return { experiment, isTrusted: open.isTrusted, id: open.id };
}
