// Text and JSON as people save them. These commands run on Node 20 without a build, so they cannot use the
// readers of packages/core.
import { buffer } from 'node:stream/consumers';
import { getNodeValue, parseTree, printParseErrorCode, visit } from 'jsonc-parser';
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

/** The errors that the character at their offset does not explain. */
const ERRORS_OF_TOKENS = new Map([
  ['UnexpectedEndOfString', 'this quote is not closed on its line'],
  ['UnexpectedEndOfComment', 'this comment is never closed'],
  ['UnexpectedEndOfNumber', 'this number is incomplete'],
  ['InvalidCharacter', 'this string has a tab or another control character'],
  ['InvalidEscapeCharacter', 'this string has a backslash that has to be doubled'],
  ['InvalidUnicode', 'this string has a backslash that has to be doubled'],
]);

/**
 * @typedef {object} JsonOptions
 * @property {string} [advice] ends a message, with a space before it
 * @property {boolean} [hasComments] allows comments and last commas, as in files of settings
 */

/**
 * Refuses a syntax error, and two members with one name. `JSON.parse` silently keeps the last of those,
 * which a merge in git easily leaves.
 *
 * @param {string} text
 * @param {string} file for messages
 * @param {JsonOptions} options
 */
function checkJson(text, file, { advice = '', hasComments = false }) {
  /** @type {(detail: string, offset: number) => Error} */
  const mistake = (detail, offset) => unreadable(detail, { file, ...placeAt(text, offset) });
  // Users cannot correct an installed package, and npm has read its files as `JSON.parse` does.
  const mayRepeat = file.split('/').includes('node_modules');
  /** @type {Map<string, number>[]} The offset of each member so far, in each open object. */
  const open = [];
  /** @type {import('jsonc-parser').JSONVisitor} */
  const visitor = {
    onObjectBegin: () => void open.push(new Map()),
    onObjectEnd: () => void open.pop(),
    onObjectProperty(name, offset) {
      const first = open.at(-1)?.get(name);
      open.at(-1)?.set(name, offset);
      if (first === undefined || mayRepeat) return;
      const has = `has ${JSON.stringify(name)}, on line ${placeAt(text, first).line}`;
      throw mistake(`This object already ${has}. Combine the two, or remove one.`, offset);
    },
    onError(code, offset) {
      const what =
        ERRORS_OF_TOKENS.get(printParseErrorCode(code)) ??
        describeSyntaxError(text.slice(0, offset), text.slice(offset));
      throw mistake(`This is not JSON: ${what}.${advice}`, offset);
    },
  };
  visit(text, visitor, { disallowComments: !hasComments, allowTrailingComma: hasComments });
}

/**
 * @param {string} text
 * @param {string} file for messages
 * @param {JsonOptions} options
 * @returns {unknown}
 */
function parseJson(text, file, options) {
  try {
    checkJson(text, file, options);
    const tree = options.hasComments && parseTree(text);
    // The library's objects have no prototype. Their clones are ordinary ones.
    return tree ? structuredClone(getNodeValue(tree)) : JSON.parse(text);
  } catch (error) {
    // The library is recursive.
    throw error instanceof RangeError ? tooDeep(file) : error;
  }
}

/** The server's limit on nesting, which it would report without a file. */
export const DEPTH_MAX = 500;

/** @param {string} file */
export const tooDeep = (file) =>
  unreadable(`This is nested more than ${DEPTH_MAX} levels deep. Flatten it.`, { file });

/**
 * Parses a value that was typed in a shell, which takes the quotes off a string.
 *
 * @param {string} text
 * @param {string} file for messages
 */
export const parseJsonValue = (text, file) =>
  parseJson(text, file, {
    advice: /^\s*[^\s"[{]/u.test(text) ? ` A string needs quotes: '"…"'.` : '',
  });

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
export const isObject = (value) =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * @param {string} text
 * @param {string} file for messages
 * @param {JsonOptions} [options]
 */
export function parseJsonObject(text, file, options = {}) {
  const value = parseJson(text, file, options);
  if (isObject(value)) return value;
  throw unreadable(`This must be a JSON object: { … }.${options.advice ?? ''}`, {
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
  let node = parseTree(text);
  let offset = node?.offset ?? 0;
  for (const step of path) {
    const isOfObject = node?.type === 'object';
    const found = node?.children?.find(
      ({ children }, at) => (isOfObject ? children?.[0]?.value : String(at)) === step,
    );
    offset = found?.offset ?? offset;
    node = isOfObject ? found?.children?.[1] : found;
  }
  return placeAt(text, offset);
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
