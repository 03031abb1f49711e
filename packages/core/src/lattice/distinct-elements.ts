/**
 * Elements of a set that differ only in the order of their fields are one. That is settled when the set is
 * read: an element keeps the order in which it was written, and with it its place among the others.
 */
import { canonicalJson } from '../canonical-json.ts';
import type { EncodedValue } from '../ids.ts';

/** A comma or a brace: fields move as whole pieces between them. */
const isSeparator = (code: number): boolean => code === 0x2c || code === 0x7b || code === 0x7d;

/** The same whatever the order of fields, and much quicker than parsing. */
function fingerprintOf(element: EncodedValue): number {
  let [sum, piece] = [0, 0];
  for (let at = 0; at < element.length; at += 1) {
    const code = element.charCodeAt(at);
    if (isSeparator(code)) {
      sum = (sum + piece) & 0x3f_ff_ff_ff;
      piece = 0;
    } else piece = Math.imul(piece ^ (piece >>> 15) ^ code, 0x5b_d1_e9_95);
  }
  return sum ^ piece;
}

const mayHaveFields = (element: EncodedValue): boolean =>
  !element.startsWith('"') && element.includes('{');

/** Of equal ones the first stays. */
export function distinctElements(elements: readonly EncodedValue[]): readonly EncodedValue[] {
  const repeated = new Set<EncodedValue>();
  for (const alike of Map.groupBy(elements.filter(mayHaveFields), fingerprintOf).values()) {
    if (alike.length === 1) continue;
    for (const equal of Map.groupBy(alike, (text) => canonicalJson(JSON.parse(text))).values()) {
      for (const element of equal.slice(1)) repeated.add(element);
    }
  }
  return repeated.size === 0 ? elements : elements.filter((element) => !repeated.has(element));
}
