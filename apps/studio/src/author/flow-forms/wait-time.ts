/** The length of a wait, as people type it. Pure. */
import { FLOW_LIMITS } from '@stormglass/core';

const UNITS: readonly (readonly [names: RegExp, ms: number])[] = [
  [/^(?:ms|milliseconds?)$/u, 1],
  [/^(?:s|secs?|seconds?)$/u, 1_000],
  [/^(?:m|mins?|minutes?)$/u, 60_000],
  [/^(?:h|hrs?|hours?)$/u, 3_600_000],
  [/^(?:d|days?)$/u, 86_400_000],
  [/^(?:w|weeks?)$/u, 604_800_000],
];

/** `3 d`, `1.5h` or `90 seconds` in milliseconds. Only 0 needs no unit. */
export function waitMsOf(text: string): number | undefined {
  const [, amount, unit = ''] =
    /^(\d+(?:\.\d+)?)\s*([a-z]*)$/u.exec(text.trim().toLowerCase()) ?? [];
  if (Number(amount) === 0) return 0;
  const unitMs = UNITS.find(([names]) => names.test(unit))?.[1];
  return unitMs === undefined ? undefined : Math.round(Number(amount) * unitMs);
}

export function waitTimeError(text: string): string | undefined {
  const ms = waitMsOf(text);
  if (ms === undefined) return 'A number with a unit, such as 30 s, 5 min, 2 h or 3 d.';
  return ms > FLOW_LIMITS.waitMsMax ? 'At most a year.' : undefined;
}
