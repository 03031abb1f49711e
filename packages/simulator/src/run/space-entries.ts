/**
 * Keeps the runs of the limited space out of the history of `main`. They have a check of their own.
 */
import { parseCallAddress } from '@stormglass/core';
import type { HistoryEntry } from '../history/history.ts';
import { isSpaceRun } from '../schedule/tries.ts';

/** The entry as the history takes it; `undefined` if it is left out. */
export function entryBesideSpace(entry: HistoryEntry): HistoryEntry | undefined {
  if (entry.kind === 'waited') return entry;
  if ('invocation' in entry) return isSpaceRun(entry.invocation) ? undefined : entry;
  const place =
    'call' in entry && entry.call !== undefined ? parseCallAddress(entry.call) : undefined;
  if (place === undefined || !isSpaceRun(place.invocation)) return entry;
  if (entry.kind === 'ended') return undefined;
  const { invocation, attempt } = place;
  return { kind: 'space-call', atUs: entry.atUs, invocation, attempt };
}
