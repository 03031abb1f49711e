/**
 * The one list of names that hold a credential, and the search for their values in any text: JSON, also
 * inside a JSON string or cut off, URLs, forms and log lines.
 */

export const MASKED = '[masked]';

const KINDS_OF_KEY =
  'api|access|secret|private|signing|license|subscription|auth|session|encryption|master';
const ENDINGS =
  'pass(?:word|wd|phrase|code)|pwd|secret|token|authorization|cookies?|credentials?|jwt';
const WHOLE_NAMES = 'pass|pin|otp|cvv|cvc|auth|sid|bearer';
const NAME = new RegExp(
  `(?:${ENDINGS}|sessionid|(?:${KINDS_OF_KEY})key|^(?:${WHOLE_NAMES}))(?:confirm(?:ation)?|hash|value)?$`,
  'u',
);
/** These say where a list continues, or which request this is. */
const ORDINARY_NAME = /(?:page|next|continuation|sync|cursor)token$|idempoten/u;
/** Fields such as `key` and `author` are common data, so the list is longer for headers and for URLs. */
const NAME_BY_PLACE = {
  field: /^x-.*(?:key|auth|session)$/iu,
  header: /auth|token|secret|key|passw|cookie|credential|session/iu,
  url: /^(?:key|sig|session|(?:x-\w+-)?signature)$/iu,
};

export function isCredentialName(name: string, place: keyof typeof NAME_BY_PLACE = 'field') {
  const letters = name.toLowerCase().replaceAll(/%5[bd]|[^a-z]/gu, '');
  return !ORDINARY_NAME.test(letters) && (NAME.test(letters) || NAME_BY_PLACE[place].test(name));
}

const HINT = new RegExp(
  [
    `pass|pwd|secret|token|auth|cookie|credential|jwt|session[-_]?id|(?:${KINDS_OF_KEY})[-_]?key`,
    String.raw`\b(?:${WHOLE_NAMES})\b|x-[\w-]{0,40}(?:key|session)|[?&](?:key|sig|session=)|signature=`,
    String.raw`://[^\s/@"]{1,200}@`,
  ].join('|'),
  'iu',
);

/** A quick test. If it is false, {@link credentialsIn} finds nothing. */
export const mayHaveCredential = (text: string): boolean =>
  HINT.test(text.slice(0, SEARCHED_LENGTH_MAX));

/** A value has this form while it is encrypted. See {@link sealedMarkOf}. */
const SEALED = /\[sealed ([\w-]{38,})\]/gu;
const MARK = /\[(?:masked\]|secret [\w-]+|sealed [\w-]{38}|not kept\])/u;

export const sealedMarkOf = (ciphertext: string): string => `[sealed ${ciphertext}]`;

export const replaceSealed = (text: string, open: (ciphertext: string) => string): string =>
  text.includes('[sealed ') ? text.replaceAll(SEALED, (_, one: string) => open(one)) : text;

export const maskSealed = (text: string): string => replaceSealed(text, () => MASKED);

/** Whether a recorded text has a mark in place of a value. Code must never get such a text. */
export const hasMask = (text: string): boolean => MARK.test(text);

type Span = readonly [from: number, to: number];

const STRING = /"([^"\\]*(?:\\.[^"\\]*)*)(?:"|\\?$)/gsu;
const SCHEME = /^(?:basic|bearer|token|bot|digest) +/iu;
/** The name of a secret, as its mark or its placeholder shows it, is no credential. */
const STAND_IN =
  /\[(?:masked|not kept|(?:secret|sealed) [^\]]*)\]|secret-[\w-]{1,128}--[\da-f]{32}/gu;
const PLAIN: readonly (readonly [RegExp, keyof typeof NAME_BY_PLACE])[] = [
  [/(?<=[?&])(?<name>[\w.%[\]-]{1,64})=(?<value>(?:\[\w+ [^\]]*\]|[^&#\s'])+)/dgu, 'url'],
  [/(?<=^|[\s;,(])(?<name>[\w.%[\]-]{1,64})=(?<value>(?:\[\w+ [^\]]*\]|[^&\s;,'])+)/dgu, 'field'],
  [/(?<![\w-])(?<name>[\w-]{1,64})'?(?::| =>|=) ?'(?<value>[^']*)/dgu, 'field'],
  [/<(?<name>[\w:-]{1,64})>(?<value>[^<]+)/dgu, 'field'],
  [/(?<![\w-])(?<name>bearer) (?<value>[\w.~+/=-]{16,})/dgiu, 'field'],
  [/:\/\/[^\s/?#@:]{0,200}:(?<value>[^\s/?#@]{1,200})@/dgu, 'field'],
];
const FORM_PART = /; name="(?<name>[^"]{1,64})"\r\n\r\n(?<value>[^\r]*)/dgu;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };
const DEPTH_MAX = 6;

/** The parts of a value that are neither its scheme nor stand for a secret. */
function* partsOf(value: string, at: number): Generator<Span, void> {
  const start = SCHEME.exec(value)?.[0].length ?? 0;
  const rest = value.replaceAll(STAND_IN, (one) => ' '.repeat(one.length));
  if (rest === value) {
    if (start < value.length) yield [at + start, at + value.length];
    return;
  }
  for (const { 0: part, index } of rest.matchAll(/[^\s:;=]+/gu))
    if (index >= start) yield [at + index, at + index + part.length];
}

function* matchesOf(text: string, at: number, [pattern, place]: (typeof PLAIN)[number]) {
  for (const { groups: { name = 'password', value = '' } = {}, indices } of text.matchAll(pattern))
    if (isCredentialName(name, place))
      yield* partsOf(value, at + (indices?.groups?.['value']?.[0] ?? 0));
}

function* inPlainText(text: string, at: number): Generator<Span, void> {
  if (text.length > 5 && HINT.test(text)) for (const one of PLAIN) yield* matchesOf(text, at, one);
}

/** Searches what a JSON string says, and gives the places in its spelling. */
function* inString(spelled: string, at: number, depth: number): Generator<Span, void> {
  if (depth > DEPTH_MAX || !HINT.test(spelled)) return;
  const escapes: (readonly [place: number, saved: number])[] = [];
  let saved = 0;
  const text = spelled.replaceAll(/\\(u[\da-f]{4}|.)/gisu, (whole, code: string, index: number) => {
    const sign =
      code.length === 5
        ? String.fromCodePoint(Number.parseInt(code.slice(1), 16))
        : (ESCAPES[code] ?? code);
    escapes.push([index - saved, (saved += whole.length - sign.length)]);
    return sign;
  });
  let passed = 0;
  const placeOf = (place: number): number => {
    while ((escapes[passed]?.[0] ?? place) < place) passed += 1;
    return at + place + (escapes[passed - 1]?.[1] ?? 0);
  };
  for (const [from, to] of spansIn(text, depth + 1)) yield [placeOf(from), placeOf(to)];
}

/** In order, and without overlaps. */
function spansIn(text: string, depth: number): readonly Span[] {
  const found = [matchesOf(text, 0, [FORM_PART, 'field'])];
  let [end, previous, before, isInList] = [0, '', '', false];
  for (const { 0: whole, 1: spelled = '', index } of text.matchAll(STRING)) {
    const gap = text.slice(end, index);
    end = index + whole.length;
    if (gap.length > 5) found.push(inPlainText(gap, index - gap.length));
    const tail = gap.slice(-80).replaceAll(/\s/gu, '');
    const isPair = tail === ',' && /(?:\[|\],)\[$/u.test(before) && text[end] === ']';
    const name =
      tail === ':' || tail === ':[' || isPair
        ? previous
        : /([\w-]+) ?[:=] ?$/u.exec(gap.slice(-80))?.[1];
    const isValue: boolean =
      (isInList && tail === ',') ||
      (name !== undefined && name.length <= 64 && isCredentialName(name));
    isInList = isValue && (tail === ':[' || (isInList && tail === ','));
    if (isValue) found.push(partsOf(spelled, index + 1));
    else if (spelled.length > 5) found.push(inString(spelled, index + 1, depth));
    [previous, before] = [spelled, tail];
  }
  found.push(inPlainText(text.slice(end), end));
  let reached = 0;
  return found
    .flatMap((spans) => [...spans])
    .toSorted(([a], [b]) => a - b)
    .filter(([from, to]) => from >= reached && (reached = to) > 0);
}

/** The search runs on the main thread, so it ends here. */
const SEARCHED_LENGTH_MAX = 2 ** 20;

function spansAtStart(text: string): readonly Span[] {
  const start = text.slice(0, SEARCHED_LENGTH_MAX);
  return HINT.test(start) ? spansIn(start, 0) : [];
}

function replaced(text: string, spans: Iterable<Span>, markOf: (part: string) => string): string {
  let [changed, end] = ['', 0];
  for (const [from, to] of spans) {
    changed += text.slice(end, from) + markOf(text.slice(from, to));
    end = to;
  }
  return end === 0 ? text : changed + text.slice(end);
}

/** The values of the credentials in a text, as it spells them. */
export const credentialsIn = (text: string): readonly string[] =>
  spansAtStart(text).map(([from, to]) => text.slice(from, to));

/** Changes nothing else, so JSON stays JSON. */
export function replaceCredentials(text: string, markOf: (spelled: string) => string): string {
  return replaced(text, spansAtStart(text), markOf);
}

/** A text as people may see it. */
export const maskCredentials = (text: string): string =>
  replaceCredentials(maskSealed(text), () => MASKED);

/** The value of a header or of a parameter that {@link isCredentialName} names. */
export function replaceCredential(value: string, markOf: (part: string) => string): string {
  return replaced(value, partsOf(value, 0), markOf);
}
