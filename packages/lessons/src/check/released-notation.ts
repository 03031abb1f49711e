/**
 * Versions and shares as releases up to 1.3.0 wrote them. Lesson files state them after `→`, so a file that
 * was right then must still pass the check.
 */
import {
  COUNTS_PER_INCARNATION,
  countPartsOf,
  isTimestamp,
  processName,
  type VersionEntry,
  versionEntriesOf,
  withoutEras,
} from '@stormglass/core';

const BRACED_MAX = 8;
const PRIMES = ['', '′', '″', '‴'];
const SUPERSCRIPTS = '⁰¹²³⁴⁵⁶⁷⁸⁹';
const TAG = { digits: '0123456789abcdefghjkmnpqrstvwxyz', modulus: 33_554_393, factor: 20_737_779 };

/** @param name a process as it is named today */
export const releasedProcessName = (name: string): string =>
  name === 'earlier'
    ? 'before the restart'
    : name.replace(/^API\//u, 'HTTP on ').replace(/^API/u, 'HTTP');

const slotMarkOf = (slot: number): string =>
  PRIMES[slot - 1] ??
  `⁽${String(slot - 1).replaceAll(/\d/gu, (digit) => SUPERSCRIPTS.charAt(Number(digit)))}⁾`;

function releasedName({ name }: VersionEntry): string {
  if (name === 'time') return 'lww';
  if (name === 'earlier') return 'merges before start';
  if (name === 'earlier-puts') return 'puts before the restart';
  return releasedProcessName(name).replace(/-(\d+)$/u, (_, slot) => slotMarkOf(Number(slot)));
}

function releasedCount({ writer, count }: VersionEntry): string {
  if (isTimestamp(writer, count)) {
    const mixed = ((count % TAG.modulus) * TAG.factor) % TAG.modulus;
    return `@${[0, 5, 10, 15, 20].map((shift) => TAG.digits.charAt((mixed >> shift) & 31)).join('')}`;
  }
  const { incarnation = 0 } = countPartsOf(writer, count) ?? {};
  return String(incarnation > 0 ? count - COUNTS_PER_INCARNATION : count);
}

export function releasedVersionText(version: Readonly<Record<string, number>>): string {
  const entries = versionEntriesOf(withoutEras(version));
  if (entries.length <= BRACED_MAX)
    return `{${entries.map((entry) => `${releasedName(entry)}: ${releasedCount(entry)}`).join(', ')}}`;
  const processes = new Set(entries.map(({ writer }) => processName(writer)));
  const names = [...processes].map((name) => (name === 'time' ? 'lww' : releasedProcessName(name)));
  return `${entries.length} entries of ${names.length > BRACED_MAX ? `${names.length} workers` : names.join(', ')}`;
}
