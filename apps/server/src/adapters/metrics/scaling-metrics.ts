/**
 * The controller's last verdict as gauges, which are the same on every machine.
 */
import type { Verdict } from '@stormglass/control';
import { gauge } from './exposition.ts';

export function scalingMetrics(verdict: Verdict | undefined): string {
  if (verdict === undefined) return '';
  return (
    gauge('stormglass_machines_wanted', 'Machines that the cluster wants.', verdict.wanted) +
    gauge(
      'stormglass_objective_met',
      '1 while an objective is met.',
      verdict.objectives.map(({ of, isMet }) => [{ of }, Number(isMet)]),
    )
  );
}
