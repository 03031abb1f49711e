/**
 * A version vector as plain text, for drawings and narrow places.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  clockEntriesOf,
  shortCountText,
  significantEntries,
  wallTimeText,
} from './clock-entries.ts';

/** `w1·2 w2·1`, two writers at most; the time of the write where no writer has a count. */
export function shortVersionText(version: VersionVector): string {
  const entries = clockEntriesOf(version);
  const counted = entries.filter(({ isTime }) => !isTime);
  if (counted.length === 0)
    return entries[0] === undefined ? 'absent' : wallTimeText(entries[0].count);
  const shown = significantEntries(
    counted,
    counted.some(({ label }) => label.includes('.')) ? 1 : 2,
  );
  const rest = counted.length > shown.length ? ` +${counted.length - shown.length}` : '';
  return shown.map(({ label, count }) => `${label}·${shortCountText(count)}`).join(' ') + rest;
}
