/** Durations, sizes and ages as short text. Pure. */

/** Microseconds as `640 µs`, `2.1 ms`, `1.24 s`, `2 min 5 s`. */
export function durationText(durationUs: number): string {
  if (durationUs < 1_000) return `${Math.max(0, Math.round(durationUs))} µs`;
  const ms = durationUs / 1_000;
  if (ms < 100) return `${ms.toFixed(1)} ms`;
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  const seconds = ms / 1_000;
  if (seconds < 60) return `${seconds.toFixed(2)} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${Math.floor(seconds % 60)} s`;
  const hours = Math.floor(minutes / 60);
  return hours < 24
    ? `${hours} h ${minutes % 60} min`
    : `${Math.floor(hours / 24)} d ${hours % 24} h`;
}

const TTL_UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
] as const;

/** In the largest unit that is exact: `1500 ms`, `90 s`, `7 d`. */
export function ttlText(ttlMs: number): string {
  const [unit, unitMs] = TTL_UNITS.find(([, ms]) => ttlMs >= ms && ttlMs % ms === 0) ?? ['ms', 1];
  return `${ttlMs / unitMs} ${unit}`;
}

/** `812 B`, `1.2 KB`, `3.4 MB`, in steps of 1024. */
export function bytesText(bytes: number): string {
  if (bytes < 1_024) return `${bytes} B`;
  if (bytes < 1_024 ** 2) return `${(bytes / 1_024).toFixed(1)} KB`;
  if (bytes < 1_024 ** 3) return `${(bytes / 1_024 ** 2).toFixed(1)} MB`;
  return `${(bytes / 1_024 ** 3).toFixed(1)} GB`;
}

/** `now`, `12 s`, `3 min`, `2 h`, `5 d`. */
export function ageText(ageMs: number): string {
  const seconds = Math.floor(ageMs / 1_000);
  if (seconds < 2) return 'now';
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3_600)} h`;
  return `${Math.floor(seconds / 86_400)} d`;
}

export const percentText = (share: number): string => `${Math.round(share * 100)} %`;

export { countText } from '@stormglass/contract/text/phrases';
