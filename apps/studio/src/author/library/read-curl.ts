/** Reads a `curl` command, as manuals and browsers print it, into the texts of a request. Pure. */
import { parseJsonText } from '@stormglass/core';
import {
  type Member,
  type Part,
  type Template,
  templateOf,
} from '../../base/document/templates.ts';

export interface CurlRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: readonly Member[];
  readonly body: Template | undefined;
  /** Says what was left out, and why. */
  readonly notes: readonly string[];
}

export const isCurl = (text: string): boolean => /^\s*(?:\$\s+)?curl(?:\.exe)?\s/u.test(text);

const PIECE =
  /(?<space>\s+|\\(?:\r?\n|\s|$))|'(?<single>[^']*)'|\$'(?<ansi>(?:[^'\\]|\\.)*)'|"(?<double>(?:[^"\\]|\\.)*)"|\\(?<escaped>.)|(?<end>[|;>#]|&&)|(?<bare>\$[\w{(]|[^\s'"\\])/suy;

/** Stands in a word for a `$` or a backtick that the shell would expand. No command can have it. */
const EXPANSION = '\0';
const VARIABLE = /\0(?:\{([A-Za-z]\w*)\}|([A-Za-z]\w*))/u;

/** @param text outside quotes, or in double quotes */
const expanding = (text: string): string =>
  text.replaceAll(/\\\n|\\(["\\$`])|(\$(?=[\w{(])|`)/gu, (_, sign = '', start?: string) =>
    start === undefined ? String(sign) : EXPANSION + (start === '`' ? start : ''),
  );

const ESCAPES = new Map([
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
]);

const unescaped = (text: string): string =>
  text.replaceAll(/\\(?:[ux]([\da-f]{4}|[\da-f]{2})|(.))/gisu, (_, hex?: string, sign = '') =>
    hex === undefined
      ? (ESCAPES.get(String(sign)) ?? String(sign))
      : String.fromCharCode(Number.parseInt(hex, 16)),
  );

/** The words of the first command, as a POSIX shell splits them. `undefined` if a quote is not closed. */
function wordsOf(command: string): string[] | undefined {
  const words: string[] = [];
  let word: string | undefined;
  for (let at = 0; at < command.length; at = PIECE.lastIndex) {
    PIECE.lastIndex = at;
    const { space, single, ansi, double, escaped, end, bare } = PIECE.exec(command)?.groups ?? {};
    if (end !== undefined && word === undefined) break;
    if (space !== undefined) {
      if (word !== undefined) words.push(word);
      word = undefined;
      continue;
    }
    const open = double ?? bare;
    const quoted = ansi === undefined ? single : unescaped(ansi);
    const piece = open === undefined ? (quoted ?? escaped ?? end) : expanding(open);
    if (piece === undefined) return undefined;
    word = (word ?? '') + piece;
  }
  return word === undefined ? words : [...words, word];
}

const LONG_NAMES = new Map(
  Object.entries({
    X: 'request',
    H: 'header',
    d: 'data',
    u: 'user',
    A: 'user-agent',
    e: 'referer',
    b: 'cookie',
    G: 'get',
    I: 'head',
    o: 'output',
    w: 'write-out',
    m: 'max-time',
    s: 'silent',
    S: 'show-error',
    L: 'location',
    v: 'verbose',
    i: 'include',
    f: 'fail',
    g: 'globoff',
    N: 'no-buffer',
  }),
);
const DATA = new Set(['data', 'data-raw', 'data-binary', 'data-ascii', 'data-urlencode', 'json']);
const AS_HEADER = new Set(['user-agent', 'referer', 'cookie']);
const WITH_VALUE = new Set([
  ...DATA,
  ...AS_HEADER,
  'request',
  'header',
  'user',
  'url',
  'oauth2-bearer',
  'output',
  'write-out',
  'max-time',
  'connect-timeout',
  'retry',
]);
/** The others among them change only what curl prints. */
const WITHOUT_VALUE = new Set([
  'get',
  'head',
  'silent',
  'show-error',
  'location',
  'verbose',
  'include',
  'fail',
  'fail-with-body',
  'globoff',
  'no-buffer',
  'compressed',
  'basic',
]);

type Option = readonly [name: string, value: string];

/** By their long names, or the reason for a refusal. An unknown option may change the request. */
function optionsOf(words: string[]): Option[] | string {
  const options: Option[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const isShort = /^-[^-]/u.test(word);
    const name = isShort ? (LONG_NAMES.get(word.charAt(1)) ?? '') : word.slice(2);
    const rest = isShort ? word.slice(2) : '';
    if (!word.startsWith('-')) options.push(['url', word]);
    else if (WITH_VALUE.has(name)) options.push([name, rest || (words.shift() ?? '')]);
    else if (WITHOUT_VALUE.has(name)) {
      options.push([name, '']);
      if (rest !== '') words.unshift(`-${rest}`);
    } else return `This block has nothing like curl’s option ${isShort ? word.slice(0, 2) : word}.`;
  }
  return options;
}

/** A service on this machine or at a bare address rarely has a certificate. */
export function urlOf(text: string): string {
  if (/^[a-z][a-z\d+.-]*:\/\//iu.test(text)) return text;
  return `${/^(?:localhost\b|[\d.]+(?:[:/]|$)|\[)/u.test(text) ? 'http' : 'https'}://${text}`;
}

/** A variable of the shell stands for a secret of its name. */
const headerParts = (value: string): Part[] =>
  value
    .split(VARIABLE)
    .flatMap((piece: string | undefined, at): Part[] =>
      piece === undefined ? [] : [at % 3 === 0 ? piece : { secret: piece }],
    );

/** Only the shell knows the value, and its text would be sent, or stored as a token. */
function hasExpansion([name, value]: Option): boolean {
  const [header, text] = name === 'user' ? [] : headerOf([name, value]);
  const literals = text === undefined ? [value] : [header, ...headerParts(text)];
  return literals.some((part) => typeof part === 'string' && part.includes(EXPANSION));
}

const readsFile = ([name, value]: Option): boolean =>
  name === 'data-urlencode'
    ? /^[^=]*@/u.test(value)
    : (name === 'header' || (DATA.has(name) && name !== 'data-raw')) && value.startsWith('@');

const basic = (user: string): string =>
  `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(user)))}`;

function headerOf([name, value]: Option): Option | [] {
  if (name === 'user') return ['Authorization', basic(value.includes(':') ? value : `${value}:`)];
  if (name === 'oauth2-bearer') return ['Authorization', `Bearer ${value}`];
  if (AS_HEADER.has(name)) return [name, value];
  const [, header, text] = (name === 'header' && /^([^:]+):(.*)$/su.exec(value)) || [];
  return header === undefined || text === undefined ? [] : [header.trim(), text.trim()];
}

function dataOf([name, value]: Option): string {
  if (name !== 'data-urlencode') return value;
  const at = value.indexOf('=') + 1;
  return value.slice(0, at) + encodeURIComponent(value.slice(at).toWellFormed());
}

const FORM = 'application/x-www-form-urlencoded';

/** The body, and the type that it needs if the command has named none. */
function bodyOf(
  data: string,
  named: string | undefined,
): { body: Template; type?: string } | string {
  const parsed = parseJsonText(data);
  const isJson = named?.includes('json') ?? /^\s*[[{]/u.test(data);
  if (isJson) return parsed.ok ? { body: templateOf(parsed.value) } : `The body ${parsed.reason}`;
  const pairs = [...new URLSearchParams(data)];
  const isDistinct = new Map(pairs).size === pairs.length && data.includes('=');
  const isForm = isDistinct && (named ?? FORM).includes('urlencoded');
  const body = isForm ? templateOf(Object.fromEntries(pairs)) : { text: [data] };
  return named === undefined ? { body, type: FORM } : { body };
}

/** `fetch` sets these itself. */
const COMPUTED = new Set(['content-length', 'host', 'connection', 'accept-encoding']);

/** The request, or the reason why the block cannot send it. */
export function readCurl(command: string): CurlRequest | string {
  const words = wordsOf(command.replace(/^\s*(?:\$\s+)?\S+/u, ''));
  const options = words === undefined ? 'A quote of the command is not closed.' : optionsOf(words);
  if (typeof options === 'string') return options;
  if (options.some((one) => hasExpansion(one)))
    return 'It has a variable or a command of the shell. Put the value in its place. Only in a header, $NAME names a secret.';
  const last = new Map(options);
  const urls = options.filter(([name]) => name === 'url');
  if (urls.length !== 1) return `The command must have one URL, and has ${urls.length}.`;
  const sent = options.filter(([name]) => DATA.has(name));
  if (options.some((one) => readsFile(one)))
    return 'The command reads from a file. Put the file’s text in its place.';
  const data = sent.map((one) => dataOf(one)).join('&');
  const all = options.map((one) => headerOf(one)).filter((one) => one.length === 2);
  const named = (wanted: string) => all.find(([name]) => name.toLowerCase() === wanted)?.[1];
  const type = named('content-type')?.toLowerCase() ?? (last.has('json') ? 'json' : undefined);
  const hasBody = sent.length > 0 && !last.has('get');
  const content = hasBody ? bodyOf(data, type) : undefined;
  if (typeof content === 'string') return content;
  const url = urlOf(last.get('url') ?? '');
  const headers = [...all, ...(content?.type ? [['Content-Type', content.type] as const] : [])];
  return {
    method:
      last.get('request')?.toUpperCase() ?? (last.has('head') ? 'HEAD' : hasBody ? 'POST' : 'GET'),
    url: hasBody || data === '' ? url : `${url}${url.includes('?') ? '&' : '?'}${data}`,
    headers: headers
      .filter(
        ([name]) => !COMPUTED.has(name.toLowerCase()) && name.toLowerCase() !== 'idempotency-key',
      )
      .filter(
        ([name, value]) => `${name}: ${value}`.toLowerCase() !== 'content-type: application/json',
      )
      .map(([name, value]) => [name, { text: headerParts(value) }]),
    body: content?.body,
    notes:
      named('idempotency-key') === undefined
        ? []
        : [
            'Its Idempotency-Key is left out: with one key for all runs, the service would act only once. Each run sends its own.',
          ],
  };
}
