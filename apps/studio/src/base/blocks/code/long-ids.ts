/** Reads JSON so that a long id always has the same type. */

interface Parsed {
  readonly source?: string;
}

// An integer beyond 2^53 becomes a string with the digits as sent. A number could not tell it from its
// neighbours. A number with a fraction or an exponent is a measurement, and stays a number.
export function parseWithLongIds(text: string): unknown {
  if (!/\d{16}|\de/iu.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_name, value: unknown, { source }: Parsed = {}) => {
    if (typeof value !== 'number' || Number.isSafeInteger(value)) return value;
    const literal = source ?? String(value);
    return Number.isFinite(value) && /[.e]/iu.test(literal) ? value : literal;
  });
}
