/** A value where a row has little room. Pure. */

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
  const characters = Array.from(withBareNames(end === undefined ? preview : `[…${end}]`));
  return characters.length > LENGTH_MAX
    ? `${characters.slice(0, LENGTH_MAX - 1).join('')}…`
    : characters.join('');
}
