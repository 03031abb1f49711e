/**
 * Reads the numbers and booleans that arrive as text, as from a form or a query. Python's annotations follow
 * the same rule.
 */
const NUMBER = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/iu;
const YES = /^(?:true|yes|on|1)$/iu;
const NO = /^(?:false|no|off|0)$/iu;

/** `undefined` also for a whole number that would lose digits. */
export function numberOfText(text: string): number | undefined {
  const number = NUMBER.test(text.trim()) ? Number(text) : Number.NaN;
  const losesDigits = /^\s*[+-]?\d+\s*$/u.test(text) && !Number.isSafeInteger(number);
  return Number.isFinite(number) && !losesDigits ? number : undefined;
}

export function booleanOfText(text: string): boolean | undefined {
  if (YES.test(text.trim())) return true;
  return NO.test(text.trim()) ? false : undefined;
}
