/** Compares the time zones of the chips *start day* with those of schedules. Pure. */
import { chipsInForm, type StoredForm } from './forms.ts';

/** One spelling for a zone's aliases. `undefined` for a name that is no zone. */
function canonicalZoneOf(timeZone: string): string | undefined {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone;
  } catch {
    return undefined;
  }
}

/** The zone of a *start day* in the form that is none of `zones`, if any of those is valid. */
export function otherZoneIn(
  form: StoredForm | undefined,
  zones: readonly string[],
): string | undefined {
  const known = zones.flatMap((zone) => canonicalZoneOf(zone) ?? []);
  return (form === undefined || known.length === 0 ? [] : chipsInForm(form))
    .flatMap((chip) => ('$run' in chip && chip.$run === 'day' ? (chip.zone ?? 'UTC') : []))
    .find((zone) => !known.includes(canonicalZoneOf(zone) ?? zone));
}
