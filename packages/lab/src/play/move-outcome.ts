/**
 * The part of a step that playing its move decides.
 */
import type { LabStep } from '@stormglass/contract/lab';

export type MoveOutcome = Pick<
  LabStep,
  'status' | 'reason' | 'worker' | 'from' | 'sentAtStep' | 'parts'
> &
  Partial<Pick<LabStep, 'move'>>;

export const PLAYED: MoveOutcome = { status: 'played' };
export const skipped = (reason: string): MoveOutcome => ({ status: 'skipped', reason });
