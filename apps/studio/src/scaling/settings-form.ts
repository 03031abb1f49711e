/** The form of the scaling settings: its texts from the settings, and back. Pure. */
import { objective, type ScalingSettings, type ScalingSettingsBody } from '@stormglass/contract';
import { MACHINES_MAX } from '@stormglass/core';

export interface SettingsForm {
  readonly percentile: 'p95Ms' | 'p99Ms';
  readonly limit: string;
  readonly rate: string;
  readonly min: string;
  readonly max: string;
}

export const formOf = (settings: ScalingSettings): SettingsForm => ({
  percentile: settings.objective?.p95Ms === undefined ? 'p99Ms' : 'p95Ms',
  limit: String(settings.objective?.p95Ms ?? settings.objective?.p99Ms ?? ''),
  rate: String(settings.objective?.rate ?? ''),
  min: String(settings.machinesMin),
  max: String(settings.machinesMax),
});

const isMachineCount = (count: number): boolean =>
  Number.isInteger(count) && count >= 1 && count <= MACHINES_MAX;

/** The body of the request, or a sentence that says what to correct. */
export function bodyOf({
  percentile,
  limit,
  rate,
  min,
  max,
}: SettingsForm): ScalingSettingsBody | string {
  const machines = { machinesMin: Number(min), machinesMax: Number(max) };
  if (!Object.values(machines).every(isMachineCount))
    return `Give the machines as whole numbers from 1 to ${MACHINES_MAX}.`;
  if (machines.machinesMin > machines.machinesMax) return 'The minimum is above the maximum.';
  const hasRate = rate.trim() !== '';
  if (limit.trim() === '')
    return hasRate ? 'A rate needs a limit.' : { ...machines, objective: null };
  const parsed = objective.safeParse({
    [percentile]: Number(limit),
    ...(hasRate && { rate: Number(rate) }),
  });
  if (parsed.success) return { ...machines, objective: parsed.data };
  return parsed.error.issues[0]?.path[0] === 'rate'
    ? 'Give the rate as a number above 0.'
    : 'Give the limit as a number of milliseconds, above 0 and up to ten minutes.';
}
