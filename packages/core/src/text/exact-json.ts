/**
 * Parses the JSON of other services without rounding their ids. The endpoints use this file, and the code of
 * the block *HTTP request* has a copy that is built from it.
 */

/**
 * Keeps integers that a double would round as strings. We cannot make a service quote its 64-bit ids, and
 * rounding could make two ids equal.
 */
export function parseExactJson(text: string): unknown {
  if (!/\d{16}|\de/iu.test(text)) return JSON.parse(text);
  const literals: string[] = [];
  const exact: unknown = JSON.parse(text, (_name, value: unknown, { source = '' }: Parsed = {}) => {
    if (typeof value !== 'number' || Number.isSafeInteger(value)) return value;
    literals.push(source);
    return Number.isFinite(value) && /[.e]/iu.test(source) ? value : source;
  });
  return literals.some((literal) => isRounded(literal)) ? exact : JSON.parse(text);
}

interface Parsed {
  readonly source?: string;
}

/** Whether parsing would corrupt a number. Fractions may be rounded; integers, often ids, may not. */
export function isRounded(literal: string): boolean {
  const size = Math.abs(Number(literal));
  if (size === Infinity) return true;
  if (size <= Number.MAX_SAFE_INTEGER) return false;
  const digits = significantDigits(literal);
  // Programs print a double with up to 17 digits, not always in its shortest form.
  const isPrinted = /e/iu.test(literal) && digits.length <= 17;
  return !isPrinted && digits !== significantDigits(String(size));
}

/** The digits without sign, point, exponent, and leading or trailing zeros. */
function significantDigits(literal: string): string {
  const [mantissa = ''] = literal.split(/e/iu);
  const digits = mantissa.replace('.', '').replace(/^-?0*/u, '');
  let end = digits.length;
  while (digits[end - 1] === '0') end -= 1;
  return digits.slice(0, end);
}
