// Text and JSON as people save them. These commands run before anything is installed, so they cannot use the
// readers of packages/core.
import { buffer } from 'node:stream/consumers';
import { unreadable } from './command-failure.mjs';

/**
 * @param {string} text
 * @param {number} offset
 */
export function placeAt(text, offset) {
  const lines = text.slice(0, offset).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/** The encoding that a byte order mark declares. Windows PowerShell writes the first. */
const MARKS = new Map([
  ['255,254', 'utf-16le'],
  ['254,255', 'utf-16be'],
]);

/**
 * Takes UTF-8, and the UTF-16 that a byte order mark declares. Drops the mark.
 *
 * @param {Uint8Array} bytes
 * @param {string} file for messages
 */
export function decodeText(bytes, file) {
  const encoding = MARKS.get(bytes.subarray(0, 2).join()) ?? 'utf-8';
  let text;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const lenient = new TextDecoder(encoding).decode(bytes);
    const place = placeAt(lenient, lenient.indexOf('\uFFFD'));
    throw unreadable('This is not UTF-8. Save the file as UTF-8.', { file, ...place });
  }
  if (!text.slice(0, 2).includes('\0')) return text;
  throw unreadable(
    'This is not UTF-8: it begins with zero bytes, like UTF-32, or UTF-16 without a byte order mark. Save the file as UTF-8.',
    { file },
  );
}

export const STANDARD_INPUT = 'standard input';

export const readStandardInput = async () =>
  decodeText(await buffer(process.stdin), STANDARD_INPUT);

/**
 * Whether some JSON begins with the text.
 *
 * @param {string} text
 */
function beginsJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch (error) {
    const position = /JSON at position (\d+)(?: \(.*\))?$/u.exec(String(error))?.[1];
    return Number(position) >= text.length || String(error).endsWith('end of JSON input');
  }
}

/**
 * Searches the offset of the first error, because `JSON.parse` tells it only for some kinds.
 *
 * @param {string} text
 */
function offsetOfSyntaxError(text) {
  let [good, bad] = [0, text.length + 1];
  while (bad - good > 1) {
    const middle = (good + bad) >>> 1;
    if (beginsJson(text.slice(0, middle))) good = middle;
    else bad = middle;
  }
  return good;
}

/**
 * @param {string} before
 * @param {string} rest
 */
function describeSyntaxError(before, rest) {
  if (rest === '') return before.trim() === '' ? 'it is empty' : 'it ends too early';
  if (/^(?:\/[/*]|#)/u.test(rest)) return 'JSON has no comments';
  if (/^['‘’“”„]/u.test(rest)) return 'JSON takes straight double quotes';
  if (/^[\]}]/u.test(rest) && before.trimEnd().endsWith(','))
    return 'the comma before this is not allowed';
  const code = rest.codePointAt(0) ?? 0;
  const shown = /^[\p{C}\p{Z}]/u.test(rest)
    ? `the invisible character U+${code.toString(16).toUpperCase().padStart(4, '0')}`
    : `'${String.fromCodePoint(code)}'`;
  return `${shown} is not expected here`;
}

/**
 * @param {string} text
 * @param {string} file for messages
 * @param {string} [advice]
 * @returns {unknown}
 */
function parseJson(text, file, advice = '') {
  let value;
  try {
    value = JSON.parse(text);
  } catch {
    const offset = offsetOfSyntaxError(text);
    const what = describeSyntaxError(text.slice(0, offset), text.slice(offset));
    throw unreadable(`This is not JSON: ${what}.${advice}`, { file, ...placeAt(text, offset) });
  }
  // Users cannot correct an installed package, and npm has read its files as `JSON.parse` does.
  if (!file.split('/').includes('node_modules')) refuseRepeatedMember(text, file);
  return value;
}

/**
 * Yields each member and item of valid JSON, with the path to it. The path is reused for the next one.
 *
 * @param {string} text
 * @returns {Generator<{ steps: readonly (string | number)[], offset: number }>}
 */
function* fieldsIn(text) {
  /** @type {(string | number)[]} */
  const steps = [];
  let previous = '';
  for (const { 0: token, index = 0 } of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+|\S/gu)) {
    const step = steps.at(-1);
    if (/^[{[,]$/u.test(previous) && token !== '}' && token !== ']') {
      steps[steps.length - 1] = typeof step === 'number' ? step + 1 : JSON.parse(token);
      yield { steps, offset: index };
    }
    if (token === '{' || token === '[') steps.push(token === '[' ? -1 : '');
    if (token === '}' || token === ']') steps.pop();
    previous = token;
  }
}

/**
 * `JSON.parse` silently keeps the last of two members with one name, which a merge in git easily leaves.
 *
 * @param {string} text valid JSON
 * @param {string} file for messages
 */
function refuseRepeatedMember(text, file) {
  /** @type {Map<string, number>[]} The offset of each member so far, in the open object of each depth. */
  const open = [];
  for (const { steps, offset } of fieldsIn(text)) {
    open.length = steps.length;
    const name = steps.at(-1);
    if (typeof name !== 'string') continue;
    const members = (open[steps.length - 1] ??= new Map());
    const first = members.get(name);
    if (first !== undefined)
      throw unreadable(
        `This object already has ${JSON.stringify(name)}, on line ${placeAt(text, first).line}. ` +
          'Combine the two, or remove one.',
        { file, ...placeAt(text, offset) },
      );
    members.set(name, offset);
  }
}

/**
 * Parses a value that was typed in a shell, which takes the quotes off a string.
 *
 * @param {string} text
 * @param {string} file for messages
 */
export const parseJsonValue = (text, file) =>
  parseJson(text, file, /^\s*[^\s"[{]/u.test(text) ? ` A string needs quotes: '"…"'.` : '');

const TEXT = String.raw`"(?:[^"\\\n]|\\.)*"`;
const COMMENT = new RegExp(String.raw`${TEXT}|//.*|/\*[^]*?\*/`, 'gu');
const LAST_COMMA = new RegExp(String.raw`${TEXT}|,(?=\s*[\]}])`, 'gu');

/** @param {string} found */
const blankUnlessText = (found) =>
  found.startsWith('"') ? found : found.replaceAll(/[^\n]/gu, (one) => ' '.repeat(one.length));

/**
 * Erases the comments and last commas that files of settings may have. All else keeps its place.
 *
 * @param {string} text
 */
export const withoutComments = (text) =>
  text.replaceAll(COMMENT, blankUnlessText).replaceAll(LAST_COMMA, blankUnlessText);

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
export const isObject = (value) =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * @param {string} text
 * @param {string} file for messages
 * @param {string} [advice] ends the message, with a space before it
 */
export function parseJsonObject(text, file, advice = '') {
  const value = parseJson(text, file, advice);
  if (isObject(value)) return value;
  throw unreadable(`This must be a JSON object: { … }.${advice}`, {
    file,
    ...placeOfField(text, []),
  });
}

/**
 * The text of a JSON object with fields added or replaced. Parsing and writing it again would round long
 * numbers, which the server refuses to do silently.
 *
 * @param {string} text
 * @param {object} fields
 */
export function withFields(text, fields) {
  const open = text.trimEnd().slice(0, -1).trimEnd();
  const added = JSON.stringify(fields).slice(1);
  return `${open}${open.endsWith('{') || added === '}' ? '' : ','}${added}`;
}

/**
 * The place of a field or an item in valid JSON. For one that is missing, the place of its nearest parent.
 *
 * @param {string} text
 * @param {readonly string[]} path
 */
export function placeOfField(text, path) {
  let found = { depth: 0, offset: text.search(/\S/u) };
  for (const { steps, offset } of fieldsIn(text))
    if (steps.length > found.depth && steps.every((segment, at) => String(segment) === path[at]))
      found = { depth: steps.length, offset };
  return placeAt(text, found.offset);
}

/**
 * The steps of the JSON pointer in a problem's first error; none if it has no such list.
 *
 * @param {import('./command-failure.mjs').Problem} problem
 */
export const wrongFieldOf = ({ errors }) =>
  (errors?.[0]?.field ?? '')
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));

/**
 * Reads the argument JSON of a command, and returns its text.
 *
 * @param {string} argument
 * @param {(text: string, file: string) => unknown} check
 */
export async function readJsonArgument(argument, check) {
  const text = argument === '-' ? await readStandardInput() : argument;
  check(text, argument === '-' ? STANDARD_INPUT : 'JSON');
  return text;
}
