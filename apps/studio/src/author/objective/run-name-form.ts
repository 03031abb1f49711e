/** The check of the text that a dialog of settings has for `runName`. Pure. */
import { dagBody } from '@stormglass/contract';

/** A sentence that says what to correct. An empty text means no name. */
export const checkRunName = (text: string): string | undefined =>
  dagBody.shape.runName.safeParse(text.trim() || undefined).success
    ? undefined
    : 'Name each run by a path such as order.id.';
