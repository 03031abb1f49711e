/**
 * JSON text becomes a value inside the isolate; `{"$bytes": base64}` becomes a `Uint8Array`.
 */
import { fromBase64 } from './base64.ts';
import { endsWith, includes, isArray, keys, parse, slice, startsWith } from './primordials.ts';

function asBytesObject(value: Record<string, unknown>, names: string[]): Uint8Array | undefined {
  if (names.length !== 1 || names[0] !== '$bytes') return undefined;
  const { $bytes: text } = value;
  return typeof text === 'string' ? fromBase64(text) : undefined;
}

/** Replaces byte markers in place. Safe for `__proto__`, which `JSON.parse` creates as an own property. */
function revive(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (isArray(value)) {
    const elements: unknown[] = value;
    for (let index = 0; index < elements.length; index += 1) {
      elements[index] = revive(elements[index]);
    }
    return elements;
  }
  const record = value as Record<string, unknown>;
  const names = keys(record);
  const bytes = asBytesObject(record, names);
  if (bytes !== undefined) return bytes;
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index] ?? '';
    record[name] = revive(record[name]);
  }
  return record;
}

const BYTES_START = '{"$bytes":"';
const BYTES_END = '"}';

/** Fast path for a value that is only bytes, as the largest values are: skips the JSON parser. */
function asBytesText(text: string): Uint8Array | undefined {
  if (!startsWith(text, BYTES_START) || !endsWith(text, BYTES_END)) return undefined;
  return fromBase64(slice(text, BYTES_START.length, text.length - BYTES_END.length));
}

export function decode(text: string): unknown {
  const bytes = asBytesText(text);
  if (bytes !== undefined) return bytes;
  const value: unknown = parse(text);
  return includes(text, '"$bytes"') ? revive(value) : value;
}
