/** The refusal of one field of a trigger. */
import type { Failure } from '@stormglass/core';

/** @param field its path in the trigger, such as `schedule/cron`, by which `deploy` finds its line */
export const invalidField = (
  field: string,
  detail: string,
): Failure & { readonly field: string } => ({
  type: 'invalid-request',
  detail,
  field,
});
