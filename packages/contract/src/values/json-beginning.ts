/** Reads a JSON text that a preview or a list may have cut. */
import { orUndefined } from '@stormglass/core';

const SIGN = /"(?:[^"\\]|\\.)*"?|[[\]{},]/gsu;

/**
 * The value, with only those members of a cut text that are whole or are objects and lists that have begun.
 * `undefined` if there is none.
 */
export function parseBeginning(json: string): unknown {
  const whole = orUndefined((): unknown => JSON.parse(json));
  if (whole !== undefined) return whole;
  let closing = '';
  let [end, closingAtEnd] = [0, ''];
  for (const { 0: sign, index } of json.matchAll(SIGN)) {
    if (sign.startsWith('"')) continue;
    if (sign === '{' || sign === '[') closing = (sign === '{' ? '}' : ']') + closing;
    else if (sign !== ',') closing = closing.slice(1);
    [end, closingAtEnd] = [sign === ',' ? index : index + 1, closing];
  }
  return orUndefined((): unknown => JSON.parse(json.slice(0, end) + closingAtEnd));
}
