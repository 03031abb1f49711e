/**
 * Parses JSON from users, in linear time. Refuses with a reason any text that is malformed, is nested too
 * deeply, or holds a number that a double would corrupt.
 */
import { type DecodedText, decodeText } from './decode-text.ts';
import { isRounded } from './exact-json.ts';
import { findJsonSyntaxError } from './json-syntax-error.ts';
import { placeIn } from './text-place.ts';

/** `reason` is a predicate to which the caller adds a subject: "The body" + " is empty." */
interface RefusedJson {
  readonly ok: false;
  readonly cause: 'syntax' | 'number' | 'depth' | 'size';
  readonly reason: string;
}

export type ParsedJson = { readonly ok: true; readonly value: unknown } | RefusedJson;

/** Parsing takes memory for each part of a text, however short the part is. */
interface JsonLimits {
  /** Objects and arrays. */
  readonly containersMax: number;
  /** Fields and items, beyond the first of each object or array. */
  readonly membersMax: number;
}

const NO_LIMITS: JsonLimits = { containersMax: Infinity, membersMax: Infinity };

/** A double preserves every number with up to this many digits. */
const EXACT_DIGITS_MAX = 15;
const SHOWN_LENGTH_MAX = 40;

/** Describes how parsing would corrupt a number. */
function lossOf(literal: string): string | undefined {
  if (!isRounded(literal)) return undefined;
  const value = Number(literal);
  if (!Number.isFinite(value)) return 'a number beyond ±1.8e308, the largest possible';
  const shown =
    literal.length > SHOWN_LENGTH_MAX ? `${literal.slice(0, SHOWN_LENGTH_MAX)}…` : literal;
  return `the number ${shown}, which would become ${value}`;
}

const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
const isDigit = (code: number): boolean => code >= 0x30 && code <= 0x39;
const isExponent = (code: number): boolean => code === 0x45 || code === 0x65;
const isSignOrPoint = (code: number): boolean => code === 0x2b || code === 0x2d || code === 0x2e;

function depthStep(code: number): number {
  if (code === 0x5b || code === 0x7b) return 1;
  return code === 0x5d || code === 0x7d ? -1 : 0;
}

function skipString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text.charCodeAt(at) !== QUOTE) {
    at += text.charCodeAt(at) === BACKSLASH ? 2 : 1;
  }
  return at + 1;
}

/** Finds the problems that `JSON.parse` accepts silently: deep nesting, size and lost precision. */
function scan(text: string, depthMax: number, { containersMax, membersMax }: JsonLimits) {
  let [depth, containers, commas] = [0, 0, 0];
  let loss: string | undefined;
  for (let at = 0; at < text.length && depth <= depthMax && containers <= containersMax;) {
    const start = at;
    let code = text.charCodeAt(at);
    let hasExponent = false;
    if (isDigit(code) || isSignOrPoint(code)) {
      while (isDigit(code) || isExponent(code) || isSignOrPoint(code)) {
        hasExponent ||= isExponent(code);
        at += 1;
        code = text.charCodeAt(at);
      }
      if (hasExponent || at - start > EXACT_DIGITS_MAX) loss ??= lossOf(text.slice(start, at));
    } else {
      const step = depthStep(code);
      depth += step;
      if (step > 0) containers += 1;
      else if (code === COMMA) commas += 1;
      at = code === QUOTE ? skipString(text, at) : at + 1;
    }
  }
  return {
    isTooDeep: depth > depthMax,
    isTooLarge: containers > containersMax || commas > membersMax,
    loss,
  };
}

function syntaxReason(text: string): string {
  if (text.trim() === '') return 'is empty.';
  const { offset, what } = findJsonSyntaxError(text);
  return `does not parse as JSON: ${placeIn(text, offset)} has ${what}.`;
}

/**
 * An entry named `__proto__` is plain data, because `JSON.parse` creates own properties.
 * @param depthMax the deepest nesting of arrays and objects allowed
 */
export function parseJsonText(marked: string, depthMax = Infinity, limits = NO_LIMITS): ParsedJson {
  const text = marked.startsWith('\uFEFF') ? marked.slice(1) : marked;
  const { isTooDeep, isTooLarge, loss } = scan(text, depthMax, limits);
  if (isTooDeep) return { ok: false, cause: 'depth', reason: 'is nested too deeply. Flatten it.' };
  if (isTooLarge) return { ok: false, cause: 'size', reason: 'has too many parts.' };
  try {
    const value: unknown = JSON.parse(text);
    if (loss === undefined) return { ok: true, value };
    return { ok: false, cause: 'number', reason: `holds ${loss}; send it as text, in quotes.` };
  } catch {
    return { ok: false, cause: 'syntax', reason: syntaxReason(text) };
  }
}

/** The text of a JSON file, or the reason why it cannot be decoded or parsed. */
export function decodeJsonFile(bytes: Uint8Array): DecodedText {
  const decoded = decodeText(bytes);
  if (!decoded.ok) return decoded;
  const parsed = parseJsonText(decoded.text);
  return parsed.ok ? decoded : parsed;
}
