/**
 * Set elements that differ only in the order of their fields are equal. Duplicates are removed when the
 * set is read, so that each element keeps its field order, and with it its position in the sorted set.
 */
import { must } from '../base/assert.ts';
import type { EncodedValue } from '../base/ids.ts';
import { canonicalJson } from '../text/canonical-json.ts';

const mix = (hash: number, part: number): number =>
  Math.imul(hash ^ (hash >>> 15) ^ part, 0x5b_d1_e9_95);

/** A hash that ignores field order by summing the hashes of fields. Much faster than parsing. */
function fingerprintOf(element: EncodedValue): number {
  const outer: { readonly hash: number; readonly fields: number | undefined }[] = [];
  let hash = 0;
  /** The sum of the current object's field hashes; `undefined` inside an array. */
  let fields: number | undefined;
  let isQuoted = false;
  let isEscaped = false;
  for (let at = 0; at < element.length; at += 1) {
    const character = element[at];
    if (isQuoted || character === '"') {
      if (character === '"' && !isEscaped) isQuoted = !isQuoted;
      isEscaped = !isEscaped && character === '\\';
    } else if (character === '{' || character === '[') {
      outer.push({ hash, fields });
      fields = character === '{' ? 0 : undefined;
      hash = 0;
      continue;
    } else if (character === ',' && fields !== undefined) {
      fields += mix(hash, 0);
      hash = 0;
      continue;
    } else if (character === '}' || character === ']') {
      const inner = (fields ?? 0) + mix(hash, 0);
      ({ hash, fields } = must(outer.pop(), 'an element is JSON'));
      hash = mix(hash, inner);
    }
    hash = mix(hash, element.charCodeAt(at));
  }
  return hash;
}

const mayHaveFields = (element: EncodedValue): boolean =>
  !element.startsWith('"') && element.includes('{');

/** Returns a filter that lets the first of each group of equal elements pass. */
export function distinctFilter(): (element: EncodedValue) => boolean {
  /** By fingerprint: its only element so far, or the canonical texts of several. */
  const seen = new Map<number, EncodedValue | Set<string>>();
  return (element) => {
    if (!mayHaveFields(element)) return true;
    const fingerprint = fingerprintOf(element);
    const alike = seen.get(fingerprint);
    if (alike === undefined) {
      seen.set(fingerprint, element);
      return true;
    }
    const texts = typeof alike === 'string' ? new Set([canonicalTextOf(alike)]) : alike;
    seen.set(fingerprint, texts);
    const { size } = texts;
    return texts.add(canonicalTextOf(element)).size > size;
  };
}

const canonicalTextOf = (element: EncodedValue): string => canonicalJson(JSON.parse(element));
