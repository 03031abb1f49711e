/**
 * Remembers the objects with a `statusCode` that came from a request, the store or `fetch`, so that none of
 * them becomes a response (docs/internals/runs.md#data-and-responses).
 */
import {
  apply,
  includes,
  indexOf,
  keys,
  parse,
  slice,
  toText,
  typedArrayName,
} from './primordials.ts';

/** As in core's response-head.ts, which the bridge cannot import. */
const FIELD = '"statusCode":';
const FIELD_OF_DATA = '"\\u0073tatusCode":';
const IN_BOTH = 'tatusCode"';
/** JSON from outside may spell any letter of the name as an escape. */
const ESCAPED_LETTER = '\\u00';
/** `JSON.parse` has no limit, but no deeper value can be a result. */
const DEPTH_MAX = 500;

const data = new WeakSet<object>();
// oxlint-disable-next-line typescript/unbound-method -- these are called through `apply` with their receiver
const { add, has } = WeakSet.prototype;
const { hasOwn } = Object;
let hasData = false;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && typedArrayName(value) === undefined;

const hasStatus = (value: unknown): value is object =>
  isObject(value) && hasOwn(value, 'statusCode');

/** Whether `test` holds for any object in the value that has a `statusCode`. */
function some(value: unknown, test: (one: object) => boolean, depth = 0): boolean {
  if (!isObject(value) || depth > DEPTH_MAX) return false;
  if (hasOwn(value, 'statusCode') && test(value)) return true;
  const names = keys(value);
  for (let index = 0; index < names.length; index += 1)
    if (some(value[names[index] ?? ''], test, depth + 1)) return true;
  return false;
}

const isData = (value: object): boolean => apply(has, data, [value]);

/** @param text the JSON from which the value was made */
export function noteData(value: unknown, text: string, except?: unknown): unknown {
  if (includes(text, IN_BOTH) || includes(text, ESCAPED_LETTER))
    some(value, (one) => {
      if (one !== except) apply(add, data, [one]);
      hasData = true;
      return false;
    });
  return value;
}

/** Every library parses a request or a response with `JSON.parse`. Call before any user code runs. */
export function watchJson(): void {
  const watched = {
    parse(given: unknown, reviver?: Parameters<typeof parse>[1]): unknown {
      const text = toText(given);
      return noteData(parse(text, reviver), text);
    },
  };
  // oxlint-disable-next-line typescript/unbound-method -- it has no receiver, like the function it replaces
  JSON.parse = watched.parse;
}

/** For an argument, or for the result of a callee. A response that a function has built stays one. */
export function notePassed(value: unknown, text: string): unknown {
  if (!includes(text, IN_BOTH)) return value;
  if (text[0] === '#' || includes(text, FIELD_OF_DATA)) return noteData(value, text);
  return hasStatus(value) ? noteData(value, text, value) : value;
}

/** Spells the JSON of a result, or of a value for another function, so that its data stays data. */
export function spellResult(value: unknown, text: string | undefined): string | undefined {
  if (!hasData || text === undefined || !includes(text, FIELD)) return text;
  if (!(hasStatus(value) ? isData(value) : some(value, isData))) return text;
  let spelled = '';
  let rest = text;
  for (let at = indexOf(rest, FIELD); at !== -1; at = indexOf(rest, FIELD)) {
    spelled += slice(rest, 0, at) + FIELD_OF_DATA;
    rest = slice(rest, at + FIELD.length);
  }
  return spelled + rest;
}
