/** Finds the objects that stand for Python's arrays, tables and pickles in a JSON text. Pure. */

export interface Marked {
  /** The members. A cut object has those that are whole, and the beginning of its bytes. */
  readonly fields: Readonly<Record<string, unknown>>;
  readonly isCut: boolean;
  /** The spaces that begin its line; `undefined` if it is the whole text. */
  readonly indent: string | undefined;
}

const START = /\{\s*"\$(?:ndarray|table|pickle)":/gu;
const CLOSING: Readonly<Partial<Record<string, string>>> = { '{': '}', '[': ']' };
/** The depth of a table's row: in the object, and in its list of rows. */
const ROW_DEPTH = 3;

/** The place after the quote that ends a string, or -1. A pattern would overflow on megabytes of base64. */
function endOfString(json: string, start: number): number {
  for (let at = json.indexOf('"', start + 1); at !== -1; at = json.indexOf('"', at + 1)) {
    let slashes = 0;
    while (json[at - 1 - slashes] === '\\') slashes += 1;
    if (slashes % 2 === 0) return at + 1;
  }
  return -1;
}

/** The text of the object that begins at `start`, and its end. A cut one is closed, and has no end. */
function objectAt(json: string, start: number): { readonly text: string; readonly end?: number } {
  const characters = /["[\]{},]/gu;
  let closing = '';
  let whole = { end: start + 1, closing: '}' };
  characters.lastIndex = start;
  for (let found = characters.exec(json); found !== null; found = characters.exec(json)) {
    const { 0: character, index } = found;
    if (character === '"') {
      const end = endOfString(json, index);
      if (end !== -1) characters.lastIndex = end;
      else if (
        closing === '}}' &&
        /"\$bytes":\s*$/u.test(json.slice(Math.max(0, index - 12), index))
      )
        return { text: `${json.slice(start)}"}}` };
      else break;
    } else if (character === ',') {
      if (closing.length < ROW_DEPTH) whole = { end: index, closing };
    } else if (character in CLOSING) closing = `${CLOSING[character]}${closing}`;
    else {
      closing = closing.slice(1);
      if (closing === '') return { text: json.slice(start, index + 1), end: index + 1 };
      if (closing.length < ROW_DEPTH) whole = { end: index + 1, closing };
    }
  }
  return { text: json.slice(start, whole.end) + whole.closing };
}

function fieldsOf(text: string): Marked['fields'] {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}

/** @param textOf `undefined` leaves the object as it is */
export function replaceMarked(
  json: string,
  textOf: (marked: Marked) => string | undefined,
): string {
  let [result, done] = ['', 0];
  for (const { index } of json.matchAll(START)) {
    if (index < done) continue;
    const { text, end } = objectAt(json, index);
    const before = json.slice(Math.max(0, index - 200), index);
    const indent = index === 0 ? undefined : (/\n( *)[^\n]*$/u.exec(before)?.[1] ?? '');
    const shown = textOf({ fields: fieldsOf(text), isCut: end === undefined, indent });
    if (shown === undefined) continue;
    result += json.slice(done, index) + shown;
    done = end ?? json.length;
  }
  return result + json.slice(done);
}
