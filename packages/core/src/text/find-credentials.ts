/**
 * Finds the values of credentials in any text: JSON, also inside a JSON string or cut off, URLs, forms and
 * log lines.
 */
import { copyOfText } from './copy-of-text.ts';
import { hasCredentialName, isCredentialName, type NamePlace } from './credential-names.ts';
import { endOfString } from './mask.ts';

export interface Span {
  readonly from: number;
  readonly to: number;
  /** The name under which the value stands. */
  readonly name: string;
  /** The value without its escapes. */
  readonly value: string;
  /** For a number in JSON: the quote that a string would have in its place. */
  readonly quote?: string;
}

/** The place of a JSON text within a larger record. */
export interface TextPlace {
  /** The name under which the whole text stands, such as that of a parameter. */
  readonly name?: string | undefined;
  /** The names of the outermost object are ids of nodes, which say nothing about their values. */
  readonly isByNode?: boolean | undefined;
}

export const SCHEME = /^(?:basic|bearer|token|bot|digest) +/iu;
/** The name of a secret, as its mark or its placeholder shows it, is no credential. */
const STAND_IN =
  /\[(?:masked|not kept|(?:secret|sealed) [^\]]*)\]|secret-[\w-]{1,128}--[\da-f]{32}/gu;

/** Each has a pattern for what precedes a value, and one for the value. */
const PLAIN: readonly (readonly [RegExp, RegExp, NamePlace?])[] = [
  [/[?&]([\w.%[\]-]{1,64})=/gu, /(?:\[\w+ [^\]]*\]|[^&#\s'])+/uy, 'url'],
  [/(?<=^|[\s;,(])([\w.%[\]-]{1,64})=/gu, /(?:\[\w+ [^\]]*\]|[^&\s;,'])+/uy],
  [/(?<![\w-])([\w-]{1,64})'?(?::| =>|=) ?'/gu, /[^']+/uy],
  [/(?<![\w-])([\w-]{1,64})'?: +/gu, /[^\s'{[].*?(?=, '?[\w-]+'?[:=]|,?$| [}\]])/muy],
  [/<([\w:-]{1,64})>/gu, /[^<]+/uy],
  [/(?<![\w-])(bearer) /giu, /[\w.~+/=-]{16,}/uy],
  [/:\/\/[^\s/?#@:]{0,200}:/gu, /[^\s/?#@]{1,200}(?=@)/uy],
];
const FORM_PART = [/; name="([^"]{1,64})"\r\n\r\n/gu, /[^\r]+/uy] as const;
const ESCAPE = /\\(u[\da-f]{4}|.)/gisu;
const ESCAPED: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };
const DEPTH_MAX = 6;
const NAME_LENGTH_MAX = 64;
/** A shorter number is a count or a flag. */
const DIGITS = /\d{3,}(?![\d.eE])/uy;

const characterOf = (_escape: string, code: string): string =>
  code.length === 5
    ? String.fromCodePoint(Number.parseInt(code.slice(1), 16))
    : (ESCAPED[code] ?? code);

/** The parts of a value that are neither its scheme nor stand for a secret. */
export function partsOf(whole: string, at: number, name: string): Span[] {
  const start = SCHEME.exec(whole)?.[0].length ?? 0;
  const rest = whole.replaceAll(STAND_IN, (one) => ' '.repeat(one.length));
  const parts =
    rest === whole ? [{ 0: whole.slice(start), index: start }] : [...rest.matchAll(/[^\s:;=]+/gu)];
  return parts
    .filter(({ 0: value, index }) => value !== '' && index >= start)
    .map(({ 0: value, index }) => ({
      from: at + index,
      to: at + index + value.length,
      name,
      value,
    }));
}

function* matchesOf(text: string, at: number, [head, tail, place]: (typeof PLAIN)[number]) {
  let reached = 0;
  for (const { 0: before, 1: name = 'password', index } of text.matchAll(head)) {
    if (index < reached || !isCredentialName(name, place)) continue;
    tail.lastIndex = index + before.length;
    const [value = ''] = tail.exec(text) ?? [];
    reached = index + before.length + value.length;
    yield* partsOf(value, at + index + before.length, name);
  }
}

/** Searches what a JSON string says, and gives the places in its spelling. */
function* inString(spelled: string, at: number, depth: number): Generator<Span, void> {
  const escapes: (readonly [place: number, saved: number])[] = [];
  let saved = 0;
  const text = spelled.replaceAll(ESCAPE, (whole, code: string, index: number) => {
    const sign = characterOf(whole, code);
    escapes.push([index - saved, (saved += whole.length - sign.length)]);
    return sign;
  });
  let passed = 0;
  const placeOf = (place: number): number => {
    while ((escapes[passed]?.[0] ?? place) < place) passed += 1;
    return at + place + (escapes[passed - 1]?.[1] ?? 0);
  };
  for (const span of new Search(text, depth + 1, {}).spans())
    yield { ...span, from: placeOf(span.from), to: placeOf(span.to) };
}

/** An object or a list that is open at the search's place. */
interface Level {
  readonly isList: boolean;
  /** The credential's name, if everything in here belongs to one. */
  readonly credential: string | undefined;
  readonly hasHeaders: boolean;
  /** Whether this is a list in a list, which may be a pair of a name and a value. */
  readonly mayBePair: boolean;
  strings: number;
  /** The first string of a pair, or the field `name` or `key` of an object. */
  label?: string;
  /** The place of the field `value`, until a label follows. */
  unlabelled?: readonly [from: number, to: number];
}

/** Reads a text as JSON as far as it is JSON, and everything between its strings as plain text. */
class Search {
  readonly #text: string;
  readonly #depth: number;
  readonly #isByNode: boolean;
  readonly #found: Span[] = [];
  readonly #levels: Level[] = [];
  readonly #judged = { field: new Map<string, boolean>(), header: new Map<string, boolean>() };
  /** The name whose value comes next. */
  #name: string | undefined;

  constructor(text: string, depth: number, { name, isByNode = false }: TextPlace) {
    this.#text = text;
    this.#depth = depth;
    this.#name = name;
    this.#isByNode = isByNode;
  }

  /** In order, and without overlaps. */
  spans(): readonly Span[] {
    const text = this.#text;
    if (text.includes('\r\n\r\n')) this.#add(matchesOf(text, 0, FORM_PART));
    for (let at = 0; at < text.length;) {
      const start = text.indexOf('"', at);
      this.#readGap(at, start === -1 ? text.length : start);
      if (start === -1) break;
      const end = endOfString(text, start);
      at = end === -1 ? text.length : end;
      this.#readString(start + 1, end === -1 ? text.length - Number(text.endsWith('\\')) : end - 1);
    }
    let reached = 0;
    return this.#found
      .toSorted((a, b) => a.from - b.from || b.to - a.to)
      .filter(({ from, to }) => from >= reached && (reached = to) > 0);
  }

  #add(spans: Iterable<Span>): void {
    for (const span of spans) this.#found.push(span);
  }

  #credentialNamed(name: string | undefined, level: Level | undefined): string | undefined {
    if (name === undefined || name.length > NAME_LENGTH_MAX) return undefined;
    const place = level?.hasHeaders === true ? 'header' : 'field';
    const judged = this.#judged[place];
    if (!judged.has(name)) judged.set(name, isCredentialName(name, place));
    return judged.get(name) === true ? name : undefined;
  }

  /** The name of the credential that the next value is, or is a part of. */
  #credentialAhead(): string | undefined {
    // An argument that refers to a key has only that key's name.
    if (this.#name === '$ref') return undefined;
    const level = this.#levels.at(-1);
    const name = this.#name === 'value' ? level?.label : this.#name;
    return this.#credentialNamed(name, level) ?? level?.credential;
  }

  #readGap(from: number, to: number): void {
    const text = this.#text;
    let hasWords = false;
    for (let at = from; at < to; at += 1) {
      const sign = text.charAt(at);
      if (sign === '{' || sign === '[') this.#open(sign === '[');
      else if (sign === '}' || sign === ']') this.#levels.pop();
      else if (sign >= '0' && sign <= '9') this.#readDigit(at);
      else if (sign === ':' || sign <= ' ') continue;
      else hasWords ||= sign !== ',';
      this.#name = undefined;
    }
    if (!hasWords || to - from < 4) return;
    const gap = text.slice(from, to);
    if (hasCredentialName(gap)) for (const one of PLAIN) this.#add(matchesOf(gap, from, one));
    this.#name = /([\w-]+) ?[:=] ?$/u.exec(gap.slice(-80))?.[1];
  }

  #open(isList: boolean): void {
    const outer = this.#levels.at(-1);
    const isInList = outer?.isList === true;
    this.#levels.push({
      isList,
      credential: this.#credentialAhead(),
      hasHeaders: isInList ? outer.hasHeaders : /headers$/iu.test(this.#name ?? ''),
      mayBePair: isList && isInList,
      strings: 0,
    });
  }

  #readDigit(from: number): void {
    const text = this.#text;
    const isValue =
      this.#name !== undefined ||
      (this.#levels.at(-1)?.isList === true && /[[,\s]/u.test(text.charAt(from - 1)));
    const name = isValue ? this.#credentialAhead() : undefined;
    // A language model reports its work in tokens.
    if (name === undefined || /tokens$/iu.test(name)) return;
    DIGITS.lastIndex = from;
    const [value] = DIGITS.exec(text) ?? [];
    const quote = `${'\\'.repeat(2 ** this.#depth - 1)}"`;
    if (value !== undefined)
      this.#found.push({ from, to: from + value.length, name, value, quote });
  }

  #readString(from: number, to: number): void {
    const text = this.#text;
    const spelled = text.slice(from, to);
    const level = this.#levels.at(-1);
    const next = text[to + 1] === ' ' ? text[to + 2] : text[to + 1];
    const isName = next === ':' && this.#name === undefined;
    const isOfPair = level?.mayBePair === true && level.strings === 1 && next === ']';
    const ofPair = isOfPair ? this.#credentialNamed(level.label, level) : undefined;
    const credential = isName ? undefined : (ofPair ?? this.#credentialAhead());
    if (credential !== undefined) this.#addString(from, to, credential);
    else if (spelled.length > 5 && this.#depth <= DEPTH_MAX && hasCredentialName(spelled))
      this.#add(inString(spelled, from, this.#depth));
    if (level !== undefined && !isName) this.#noteLabel(level, spelled, from);
    this.#name = isName && !(this.#isByNode && this.#levels.length === 1) ? spelled : undefined;
  }

  /** A name may stand beside its value, as in `["cookie", …]` or `{"name": "password", "value": …}`. */
  #noteLabel(level: Level, spelled: string, from: number): void {
    level.strings += 1;
    if (this.#name === 'value') level.unlabelled = [from, from + spelled.length];
    if (level.isList ? level.strings > 1 : this.#name !== 'name' && this.#name !== 'key') return;
    level.label = spelled;
    const credential = level.unlabelled && this.#credentialNamed(spelled, level);
    if (level.unlabelled && credential) this.#addString(...level.unlabelled, credential);
  }

  #addString(from: number, to: number, name: string): void {
    for (const span of partsOf(this.#text.slice(from, to), from, name))
      this.#found.push({ ...span, value: span.value.replaceAll(ESCAPE, characterOf) });
  }
}

/** Every argument of every call is searched under its parameter's name, and those names are few. */
const judgedNames = new Map<string, boolean>();
const JUDGED_NAMES_MAX = 1_024;

function mayNameCredentials(name: string): boolean {
  const known = judgedNames.get(name);
  if (known !== undefined) return known;
  const verdict = /headers$/iu.test(name) || isCredentialName(name);
  if (judgedNames.size === JUDGED_NAMES_MAX) judgedNames.clear();
  if (name.length <= NAME_LENGTH_MAX) judgedNames.set(copyOfText(name), verdict);
  return verdict;
}

export function findCredentials(text: string, place: TextPlace = {}): readonly Span[] {
  const { name = '' } = place;
  const mayHave = hasCredentialName(text) || (name !== '' && mayNameCredentials(name));
  return mayHave ? new Search(text, 0, place).spans() : [];
}
