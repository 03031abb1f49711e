/** A value where a row has little room. Pure. */
import { withShortArrays } from './short-arrays.ts';

const LENGTH_MAX = 24;

function listEnd(preview: string): string | undefined {
  try {
    const value: unknown = JSON.parse(preview);
    return Array.isArray(value) && value.length > 1 ? JSON.stringify(value.at(-1)) : undefined;
  } catch {
    return undefined;
  }
}

/** A JSON string, and the colon that makes it the name of a field. */
const STRING = /"((?:[^"\\]|\\.)*)"(:?)/gu;

const withBareNames = (json: string): string =>
  json.replaceAll(STRING, (whole, text: string, colon: string) =>
    colon !== '' && /^\w+$/u.test(text) ? `${text}:` : whole,
  );

/**
 * At most 24 characters of a JSON text, which may itself be cut. A long list shows its end, where it
 * usually grows: two versions of it would look alike from the start.
 */
export function shortValue(preview: string): string {
  const end = preview.length > LENGTH_MAX ? listEnd(preview) : undefined;
  const characters = Array.from(
    withBareNames(withShortArrays(end === undefined ? preview : `[…${end}]`)),
  );
  return characters.length > LENGTH_MAX
    ? `${characters.slice(0, LENGTH_MAX - 1).join('')}…`
    : characters.join('');
}

const CLOSING: Readonly<Partial<Record<string, string>>> = { '{': '}', '[': ']', '"': '"' };

/** A JSON text in at most `length` characters. A cut one keeps its closing bracket: `{id:"o7",…}`. */
export function valueWithin(json: string, length: number): string {
  const characters = Array.from(withBareNames(withShortArrays(json).slice(0, 8 * length)));
  if (characters.length <= length) return characters.join('');
  const closing = CLOSING[json.charAt(0)] ?? '';
  return `${characters.slice(0, length - 1 - closing.length).join('')}…${closing}`;
}

export const valueText = (value: unknown): string =>
  value === undefined ? 'nothing' : shortValue(JSON.stringify(value));
