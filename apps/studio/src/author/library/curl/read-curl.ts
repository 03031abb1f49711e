/**
 * Reads a `curl` command, as manuals and browsers print it, into the texts of a request. The block then sends
 * what curl would, or a note says what differs. Pure.
 */
import { RUN_TIMEOUT_MS_MAX } from '@stormglass/contract';
import type { Member, Part, Template } from './template.ts';
import { urlOf } from '../pasted-text.ts';
import { bodyOfData, bodyOfForm, dataOf, FROM_FILE, partsOfWord, urlEncoded } from './curl-body.ts';
import { headersOf, rowsOfHeaders } from './curl-headers.ts';
import { withRunKeys } from './curl-keys.ts';
import { LEFT_OUT, type Option, optionsOf, valuesOf } from './curl-options.ts';
import { COMPUTED, type Note, Refusal, VARIABLE, wordsOf } from './shell-words.ts';

export interface CurlRequest {
  readonly method: string;
  readonly url: readonly Part[];
  readonly headers: readonly Member[];
  readonly body: Template | undefined;
  /** The value of `--max-time`. */
  readonly timeoutMs: number | undefined;
  /** Each says what differs from the command. */
  readonly notes: readonly string[];
  /** The notes that nearly every command has. */
  readonly usual: readonly string[];
}

/** Without `-g`, curl makes several URLs of `{a,b}` and `[1-3]`, and a backslash protects a bracket. */
function unglobbed(url: string, note: Note): string {
  if (/(?<!\\)(?:\{[^{}"]*,[^{}"]*\}|\[\w+-\w+(?::\d+)?\])/u.test(url))
    throw new Refusal(
      'curl would expand its {…,…} or […-…] into several URLs. Add -g to send it as it is.',
    );
  if (/(?<!\\)\{/u.test(url)) note('The braces stay in the URL. curl would drop them.');
  return url.replaceAll(/\\([[\]{}])/gu, '$1');
}

/** The URL without its user, who becomes an option. */
function addressOf(options: readonly Option[], query: readonly string[], note: Note) {
  const [written, ...others] = valuesOf(options, 'url');
  if (written === undefined || others.length > 0)
    throw new Refusal(`The command must have one URL, and has ${valuesOf(options, 'url').length}.`);
  const given = valuesOf(options, 'globoff').length > 0 ? written : unglobbed(written, note);
  const [, scheme = '', user, host = '', path = ''] =
    /^(\w+:\/\/)?(?:([^/?#]*)@)?([^/?#]*)([^#]*)/su.exec(given) ?? [];
  if (host.includes(VARIABLE))
    throw new Refusal('A variable is a part of the host. Put the host in its place.');
  const origin = urlOf(scheme + host);
  if (scheme === '' && origin.startsWith('https'))
    note('The URL begins with https. curl would use http.');
  const target = query.reduce(
    (before, one) => before + (before.includes('?') ? '&' : '?') + one,
    path,
  );
  const plain = target.replaceAll(VARIABLE, '');
  const parsed = URL.parse(origin + plain);
  if (parsed === null || !/^https?:$/u.test(parsed.protocol))
    throw new Refusal('The URL must begin like https://api.pay.example/.');
  const sent = parsed.pathname + parsed.search;
  if (sent !== plain && sent !== `/${plain}`)
    note(
      'The URL is sent as a browser would: with some characters percent-encoded, and without ' +
        '. and .. in its path.',
    );
  return { url: origin + target, user: user?.replaceAll(/(?:%[\da-f]{2})+/giu, decoded) };
}

const decoded = (text: string): string => new URLSearchParams(`a=${text}`).get('a') ?? text;

function timeoutOf(options: readonly Option[], note: Note): number | undefined {
  const seconds = new Map(options).get('max-time');
  const timeoutMs = Math.round(Number(seconds) * 1_000);
  if (seconds === undefined) return undefined;
  const isKept = timeoutMs > 0 && timeoutMs <= RUN_TIMEOUT_MS_MAX;
  note(
    isKept
      ? `--max-time ${seconds} is the time limit, under More.`
      : `--max-time ${seconds} is left out: a time limit is at most ${RUN_TIMEOUT_MS_MAX / 1_000} s.`,
  );
  return isKept ? timeoutMs : undefined;
}

function noteHabits(options: readonly Option[], headers: readonly Member[], note: Note): void {
  for (const [name] of options.filter(([one]) => LEFT_OUT.has(one)))
    note(`--${name} is left out.${name === 'retry' ? ' See If it fails.' : ''}`);
  const lacks = (wanted: string) => headers.every(([name]) => name.toLowerCase() !== wanted);
  const habits = [
    lacks('idempotency-key') && 'adds an Idempotency-Key for each run',
    lacks('user-agent') && 'has the User-Agent stormglass',
    valuesOf(options, 'location').length === 0 && 'follows redirects',
    'accepts a compressed response',
  ].filter((one) => one !== false);
  note(`The block ${new Intl.ListFormat('en').format(habits)}.`, 'usual');
}

function read(command: string, note: Note): Omit<CurlRequest, 'notes' | 'usual'> {
  const start = command.search(/(?<!#.*)\bcurl(?:\.exe)?\s/u);
  if (start === -1 || /\bInvoke-(?:WebRequest|RestMethod)\s/u.test(command.slice(0, start)))
    throw new Refusal('It is one of PowerShell’s own commands. Copy the request as cURL instead.');
  const options = optionsOf(wordsOf(command.slice(start), note).slice(1));
  const last = new Map(options);
  if (last.has('upload-file')) throw new Refusal(FROM_FILE);
  const data = dataOf(options);
  const query = [
    ...(last.has('get') && data ? [data] : []),
    ...valuesOf(options, 'url-query').map((value) =>
      value.startsWith('+') ? value.slice(1) : urlEncoded(value),
    ),
  ];
  const { url, user } = addressOf(options, query, note);
  const texts = headersOf(user === undefined ? options : [['user', user], ...options], note);
  const named = texts.get('content-type')?.[1];
  const form = bodyOfForm(options, note);
  if (form !== undefined && data !== undefined)
    throw new Refusal('curl cannot send both -F and -d.');
  const body =
    form ?? (data === undefined || last.has('get') ? undefined : bodyOfData(data, named, note));
  if (form !== undefined && named?.toLowerCase().startsWith(form.type) === false)
    note(`The form is sent as ${form.type}, and not as ${named}.`);
  if (body !== undefined && (named === undefined || form !== undefined))
    texts.set('content-type', ['Content-Type', body.type]);
  // The block's default needs no row.
  if (body?.template !== undefined && texts.get('content-type')?.[1] === 'application/json')
    texts.delete('content-type');
  const headers = rowsOfHeaders(texts, note);
  const written = last.get('request') ?? (last.has('head') ? 'HEAD' : body ? 'POST' : 'GET');
  const method = written.toUpperCase();
  if (method !== written) note(`The method is sent as ${method}.`);
  if (body?.template !== undefined && /^(?:GET|HEAD)$/u.test(method))
    note(`The block cannot send a body with a ${method}. Many services take a POST in its place.`);
  const template = body?.template && withRunKeys(body.template, note);
  const request = { method, url: partsOfWord(url), headers, body: template };
  const all = JSON.stringify(request);
  if (all.includes(COMPUTED) || all.includes(VARIABLE) || written.includes(VARIABLE))
    throw new Refusal(
      'It contains text that only the shell can compute. Put the value in its place.',
    );
  for (const [, name] of all.matchAll(/\{"secret":"(\w+)"\}/gu))
    note(
      `The variable ${name} is treated as a secret. If it is not a secret, put its value or ` +
        'a field in its place.',
    );
  const timeoutMs = timeoutOf(options, note);
  noteHabits(options, headers, note);
  return { ...request, timeoutMs };
}

/** The request, or the reason why the block cannot send it. */
export function readCurl(command: string): CurlRequest | string {
  const notes = new Map<string, 'usual' | undefined>();
  try {
    const request = read(command, (text, isUsual) => notes.set(text, isUsual));
    const all = [...notes.keys()];
    return { ...request, notes: all, usual: all.filter((text) => notes.get(text)) };
  } catch (error) {
    if (error instanceof Refusal) return error.message;
    throw error;
  }
}
