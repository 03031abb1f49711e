/**
 * Keeps the runs and keys of the controller's services out of the history that the checkers judge.
 */
import { isRecord } from '@stormglass/control';
import { parseCallAddress } from '@stormglass/core';
import type { HistoryEntry } from '../history/history.ts';
import { LIMITED_FUNCTION } from '../schedule/limited-step.ts';
import { EFFECT_FUNCTION, isServiceKey, isServiceRun } from '../schedule/service-steps.ts';
import { copier } from '../workload/note-functions.ts';

/** The entry as the history takes it; `undefined` if it is left out. */
export function entryBesideServices(entry: HistoryEntry): HistoryEntry | undefined {
  if (entry.kind === 'waited') return entry;
  if (entry.kind === 'start')
    return entry.held.keys().some(isServiceKey)
      ? { ...entry, held: new Map([...entry.held].filter(([key]) => !isServiceKey(key))) }
      : entry;
  if ('key' in entry && isServiceKey(entry.key)) return undefined;
  if ('invocation' in entry) return isServiceRun(entry.invocation ?? '') ? undefined : entry;
  const place =
    'call' in entry && entry.call !== undefined ? parseCallAddress(entry.call) : undefined;
  if (place === undefined || !isServiceRun(place.invocation)) return entry;
  if (entry.kind !== 'called') return undefined;
  const [name, , third] = entry.values.map((text): unknown => text && JSON.parse(text));
  return {
    ...{ kind: 'service-call', atUs: entry.atUs, run: place.invocation },
    name: entry.function === LIMITED_FUNCTION ? `${String(name)}/${place.node}` : String(name),
    isWithoutLease: entry.isWithoutLease,
    scheduledAt:
      entry.function === EFFECT_FUNCTION && typeof third === 'string' ? third : undefined,
    changed: entry.function === copier.name && isRecord(third) ? String(third['key']) : undefined,
  };
}
