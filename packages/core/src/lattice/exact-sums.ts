/**
 * Adds the amounts of counters exactly, in millionths. A sum is kept as the nearest number, and the
 * millionths that this number lacks.
 */
const DECIMALS = 6;

export interface Sum {
  readonly value: number;
  readonly rest?: number | undefined;
}

/** A stored sum that is closer than this to whole millionths, in relation to its size, has only drifted. */
const DRIFT_MAX = 1e-11;

/** Reads the number as the decimal that it is printed as, rounded to millionths. */
function millionthsOf(value: number): bigint {
  if (Math.abs(value) >= 1e21) return BigInt(value) * 10n ** BigInt(DECIMALS);
  const shortest = /^(-?\d+)(?:\.(\d{1,6}))?$/u.exec(String(value));
  const [whole = '0', fraction = ''] = shortest?.slice(1) ?? value.toFixed(DECIMALS).split('.');
  return BigInt(whole + fraction.padEnd(DECIMALS, '0'));
}

const numberOf = (millionths: bigint): number => Number(`${millionths}e-${DECIMALS}`);

/** The part of a stored or imported amount that is finer than a millionth. */
function finerPartOf(value: number): number {
  const finer = value - numberOf(millionthsOf(value));
  return Math.abs(finer) > Math.abs(value) * DRIFT_MAX ? finer : 0;
}

export const negated = ({ value, rest }: Sum): Sum => ({ value: -value, rest: rest && -rest });

export function sumOf(parts: readonly Sum[]): Sum {
  let whole = 0;
  for (const { value, rest = 0 } of parts) {
    whole = rest === 0 && Number.isSafeInteger(value) ? whole + value : Number.NaN;
    if (!Number.isSafeInteger(whole)) return exactSumOf(parts);
  }
  return { value: whole };
}

function exactSumOf(parts: readonly Sum[]): Sum {
  let [exact, finer] = [0n, 0];
  for (const { value, rest = 0 } of parts) {
    exact += millionthsOf(value) + BigInt(rest);
    finer += finerPartOf(value);
  }
  const value = numberOf(exact);
  if (finer !== 0) return { value: value + finer };
  const rest = Number(exact - millionthsOf(value));
  return rest === 0 ? { value } : { value, rest };
}

export const isAtLeast = (a: Sum, b: Sum): boolean =>
  a.value === b.value ? (a.rest ?? 0) >= (b.rest ?? 0) : a.value > b.value;
