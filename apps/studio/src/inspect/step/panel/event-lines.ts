/**
 * The lines of a function at which an event can have happened, counted from 1. Pure. Only an error records
 * its line, so the others are found in the text: by the method of `cloud`, and by the form of the key.
 */
import type { Moment } from '@stormglass/contract';
import { wordsOf } from '../../../base/text/event-words.ts';

type EventRecord = Moment['record'];

const KEY_ARGUMENT =
  /\(\s*(?<format>f(?=['"]))?(?<argument>`[^`]*`|'[^']*'|"[^"]*"|[\w$]+)\s*(?<next>.)/uy;

/** Blanks comments that stand on lines of their own, and keeps every line in its place. */
const withoutComments = (source: string): string =>
  source.replaceAll(/^[ \t]*(?:\/\/.*|# .*|\/\*[^]*?\*\/)/gmu, (text) =>
    text.replaceAll(/[^\n]/gu, ' '),
  );

const lineAt = (code: string, offset: number): number => code.slice(0, offset).split('\n').length;

export function signatureLine(source: string): number {
  const code = withoutComments(source);
  const forms = [
    /\bexport\s+default\b/u,
    /\b(?:(?:lambda_)?handler|main)\b/u,
    /\bexports?\b/u,
    /^(?:async )?def [^_]/mu,
  ];
  return lineAt(code, forms.map((form) => code.search(form)).find((at) => at >= 0) ?? 0);
}

/** Whether the first argument of the call at `offset` can be `key`; `undefined` if the text does not tell. */
function fitsKey(code: string, offset: number, key: string): boolean | undefined {
  KEY_ARGUMENT.lastIndex = offset;
  const { format, argument: written = '', next } = KEY_ARGUMENT.exec(code)?.groups ?? {};
  // Python's f"a{b}" is JavaScript's `a${b}`.
  const argument = format === undefined ? written : written.replaceAll('{', '${');
  if (next === '%' || next === '.') return undefined;
  const constants = code.matchAll(/\bconst (?<name>[\w$]+) = (?<text>`[^`]*`|'[^']*'|"[^"]*");/gu);
  const literal = /^[`'"]/u.test(argument)
    ? argument
    : constants.find(({ groups }) => groups?.['name'] === argument)?.groups?.['text'];
  if (literal === undefined) return undefined;
  const [start = '', ...rest] = literal.slice(1, -1).split(/\$\{[^}]*\}/u);
  if (next === '+') return key.startsWith(start);
  return rest.length === 0
    ? key === start
    : key.startsWith(start) && rest.every((part) => key.includes(part));
}

/** Several lines if the text allows several, and none if it shows no such call. */
export function linesOfEvent(source: string, record: EventRecord): readonly number[] {
  if (record.kind === 'function.started') return [signatureLine(source)];
  if (record.kind === 'function.finished' && record.error !== undefined)
    return record.error.line === undefined || record.error.file !== undefined
      ? []
      : [record.error.line];
  const code = withoutComments(source);
  const pattern = wordsOf(record).code?.(record);
  const calls = [...(pattern === undefined ? [] : code.matchAll(pattern))].filter(
    ({ index, 0: text }) =>
      !('key' in record) || fitsKey(code, index + text.length, record.key ?? '') !== false,
  );
  return [...new Set(calls.map(({ index }) => lineAt(code, index)))];
}
