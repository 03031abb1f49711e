/** The sentences about runs whose status does not tell that they need attention. */

export const CANCELLATION_PENDING = 'It was cancelled, and failed before that took effect.';

const ADVICE: Readonly<Record<string, string>> = {
  'missed-resume': 'A value was dropped, so check the run that should have received it.',
  'lost-work': 'Nobody else has heard of it, so fix the cause, and do that work again.',
};

/** The next step for this `type` in `needsPerson`, unless its message names that. */
export const adviceOn = (type: string | undefined): string => ADVICE[type ?? ''] ?? '';
