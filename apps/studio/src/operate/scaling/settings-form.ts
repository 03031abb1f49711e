/** The form of the scaling settings: its texts from the settings, and back. Pure. */
import type { ScalingSettings, ScalingSettingsBody } from '@stormglass/contract';
import { MACHINES_MAX } from '@stormglass/core';
import {
  type ObjectiveForm,
  objectiveFormOf,
  objectiveOf,
} from '../../author/objective/objective-form.ts';

export interface SettingsForm extends ObjectiveForm {
  readonly min: string;
  readonly max: string;
}

export const formOf = (settings: ScalingSettings): SettingsForm => ({
  ...objectiveFormOf(settings.objective),
  min: String(settings.machinesMin),
  max: String(settings.machinesMax),
});

const isMachineCount = (count: number): boolean =>
  Number.isInteger(count) && count >= 1 && count <= MACHINES_MAX;

/** The body of the request, or a sentence that says what to correct. */
export function bodyOf(form: SettingsForm): ScalingSettingsBody | string {
  const machines = { machinesMin: Number(form.min), machinesMax: Number(form.max) };
  if (!Object.values(machines).every(isMachineCount))
    return `Give the machines as whole numbers from 1 to ${MACHINES_MAX}.`;
  if (machines.machinesMin > machines.machinesMax) return 'The minimum is above the maximum.';
  const objective = objectiveOf(form);
  return typeof objective === 'string' ? objective : { ...machines, objective };
}
