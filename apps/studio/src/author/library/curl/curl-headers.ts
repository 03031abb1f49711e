/** The headers of a `curl` command, as the rows of a block. Pure. */
import { isIdempotencyHeader } from '@stormglass/core';
import { type Member, RUN_KEY } from './template.ts';
import { FROM_FILE, partsOfWord } from './curl-body.ts';
import { noteOfRunKey } from './curl-keys.ts';
import { type Option, valuesOf } from './curl-options.ts';
import { COMPUTED, type Note, Refusal, VARIABLE } from './shell-words.ts';

/** By their names in lower case. */
export type HeaderTexts = Map<string, readonly [name: string, value: string]>;

const OF_CONNECTION = new Set(
  'host connection keep-alive content-length transfer-encoding te trailer upgrade expect accept-encoding'.split(
    ' ',
  ),
);

/** The block encodes a text with a secret itself, since only the server has the value. */
function basic(user: string, note: Note): string {
  if (!user.includes(':')) note('curl would ask for a password. The block sends an empty one.');
  const both = user.includes(':') ? user : `${user}:`;
  const bytes = new TextEncoder().encode(both);
  return `Basic ${both.includes(VARIABLE) || both.includes(COMPUTED) ? both : btoa(String.fromCharCode(...bytes))}`;
}

/** The headers that options other than `-H` make. An empty one is not sent. */
function impliedBy(
  options: readonly Option[],
  note: Note,
): (readonly [string, string | undefined])[] {
  const last = new Map(options);
  const [user, bearer, range] = [last.get('user'), last.get('oauth2-bearer'), last.get('range')];
  const cookies = valuesOf(options, 'cookie').filter((value) => value !== '');
  if (cookies.some((cookie) => !cookie.includes('=') && !cookie.includes(VARIABLE)))
    throw new Refusal(FROM_FILE);
  const json = last.has('json') ? 'application/json' : undefined;
  return [
    ['Authorization', bearer === undefined ? user && basic(user, note) : `Bearer ${bearer}`],
    ['User-Agent', last.get('user-agent')],
    ['Referer', last.get('referer')?.replace(/;auto$/u, '')],
    ['Cookie', cookies.join('; ')],
    ['Range', range && `bytes=${range}`],
    ['Content-Type', json],
    ['Accept', json],
  ];
}

export function headersOf(options: readonly Option[], note: Note): HeaderTexts {
  const headers: HeaderTexts = new Map();
  const removed = new Set<string>();
  const add = (name: string, value: string): void => {
    const [lower, before] = [name.toLowerCase(), headers.get(name.toLowerCase())?.[1]];
    if (before !== undefined) note(`The values of ${name} are sent in one header.`);
    const joined =
      before === undefined ? value : before + (lower === 'cookie' ? '; ' : ', ') + value;
    headers.set(lower, [name, joined]);
  };
  for (const line of valuesOf(options, 'header')) {
    if (line.startsWith('@')) throw new Refusal(FROM_FILE);
    const [, name, sign, value = ''] = /^\s*([^:;\s]+)\s*(:|;\s*$)(.*)$/su.exec(line) ?? [];
    if (name === undefined) throw new Refusal('Each -H needs a name, a colon and a value.');
    if (sign === ':' && value.trim() === '') removed.add(name.toLowerCase());
    else add(name, value.trim());
  }
  for (const [name, value] of impliedBy(options, note)) {
    const isGiven = headers.has(name.toLowerCase()) || removed.has(name.toLowerCase());
    if (value && (name === 'Cookie' || !isGiven)) add(name, value);
  }
  for (const name of removed.intersection(new Set(['accept', 'user-agent', 'content-type'])))
    note(`The block cannot leave out the header ${name}.`);
  return headers;
}

export function rowsOfHeaders(headers: HeaderTexts, note: Note): Member[] {
  const own = [...headers].filter(([lower]) => OF_CONNECTION.has(lower));
  if (own.length > 0) note(`The server sets ${own.map(([, [name]]) => name).join(', ')} itself.`);
  return [...headers].flatMap(([lower, [name, value]]): Member[] => {
    if (OF_CONNECTION.has(lower)) return [];
    if (isIdempotencyHeader(name)) {
      note(noteOfRunKey(name));
      return [[name, { text: [RUN_KEY] }]];
    }
    const literal = value.replaceAll(VARIABLE, '').replaceAll(COMPUTED, '');
    if (/[^\t -~\u00A0-\u00FF]/u.test(literal) && !/^basic /iu.test(value))
      throw new Refusal(
        `The header ${name} has a newline or a character outside Latin-1, which it cannot carry.`,
      );
    if (/[\u00A0-\u00FF]/u.test(literal))
      note(`${name} is sent in Latin-1. curl would send UTF-8.`);
    if (lower === 'authorization' && /^basic .*:/iu.test(value) && literal === value)
      note(`The user and the password in ${name} are sent in base64.`);
    return [[name, { text: partsOfWord(value) }]];
  });
}
