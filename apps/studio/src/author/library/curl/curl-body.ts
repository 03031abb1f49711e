/** The body of a `curl` command, as the rows or the text from which the block makes it again. Pure. */
import { parseExactJson, parseJsonText } from '@stormglass/core';
import { type Part, type Template, templateOf } from './template.ts';
import { DATA, type Option } from './curl-options.ts';
import { COMPUTED, type Note, Refusal, VARIABLE } from './shell-words.ts';

const MARKS = new RegExp(`${encodeURIComponent(VARIABLE)}|${encodeURIComponent(COMPUTED)}`, 'gu');
const FORM = 'application/x-www-form-urlencoded';
export const FROM_FILE = 'The command reads from a file. Put the file’s text in its place.';

export interface Body {
  readonly template: Template | undefined;
  /** For a command that names no type. */
  readonly type: string;
}

/** A variable of the shell stands for the secret of its name. */
export const partsOfWord = (word: string): Part[] =>
  word.split(VARIABLE).flatMap((piece, at): Part[] => {
    if (at % 2 === 1) return [{ secret: piece }];
    return piece === '' && word !== '' ? [] : [piece];
  });

function withSecrets(template: Template): Template {
  if ('items' in template) return { items: template.items.map((item) => withSecrets(item)) };
  if ('members' in template)
    return { members: template.members.map(([name, one]) => [name, withSecrets(one)]) };
  if ('value' in template) return template;
  return {
    text: template.text.flatMap((part) => (typeof part === 'string' ? partsOfWord(part) : part)),
  };
}

/** As `--data-urlencode` and `--url-query` take their value. */
export function urlEncoded(value: string): string {
  if (/^[^=]*@[^=]*$/u.test(value)) throw new Refusal(FROM_FILE);
  const at = value.indexOf('=') + 1;
  const encoded = encodeURIComponent(value.slice(at).toWellFormed())
    .replaceAll(/[!'()*]/gu, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')
    .replaceAll(MARKS, decodeURIComponent);
  return (at > 1 ? value.slice(0, at) : '') + encoded;
}

/** All the data of the command in one text; `undefined` if it has none. */
export function dataOf(options: readonly Option[]): string | undefined {
  let data: string | undefined;
  for (const [name, value] of options.filter(([one]) => DATA.has(one))) {
    if (name !== 'data-raw' && value.startsWith('@')) throw new Refusal(FROM_FILE);
    const before = data === undefined ? '' : data + (name === 'json' ? '' : '&');
    data = before + (name === 'data-urlencode' ? urlEncoded(value) : value);
  }
  return data;
}

const JSON_TOKEN = /"(?:[^"\\]|\\.)*"|[^\s"[\]{}:,]+/gu;

function jsonOf(data: string, note: Note): Template {
  const parsed = parseJsonText(data);
  if (!parsed.ok && parsed.cause !== 'number') throw new Refusal(`The body ${parsed.reason}`);
  const value = parseExactJson(data.trim());
  const sent = JSON.stringify(value);
  if (/^\{"\$ref":|\{"\$bytes":/u.test(sent))
    throw new Refusal('The body has $ref or $bytes, which Stormglass reads as a key or as bytes.');
  const [before, after] = [data.match(JSON_TOKEN) ?? [], sent.match(JSON_TOKEN) ?? []];
  const kept = new Set<string>(after);
  for (const number of before.filter((one) => /^[\d-]/u.test(one) && !kept.has(one)))
    note(
      kept.has(`"${number}"`) && !parsed.ok
        ? `${number} is sent as text, in quotes: as a number it would lose digits.`
        : `${number} is sent as ${JSON.stringify(Number(number))}.`,
    );
  if (before.length > after.length)
    note('The JSON has a duplicate name. Only its last value is sent.');
  if (sent !== data) note('The JSON is rewritten, without spaces between its values.', 'usual');
  return withSecrets(templateOf(value));
}

/** @param named the type that the command names */
export function bodyOfData(data: string, named: string | undefined, note: Note): Body {
  if (data === '') return { template: undefined, type: FORM };
  const isJson = named !== undefined && /json/iu.test(named) && !/ndjson|jsonl/iu.test(named);
  if (isJson) return { template: jsonOf(data, note), type: named };
  const parsed = parseJsonText(data);
  if (named === undefined && /^\s*[[{]/u.test(data) && (parsed.ok || parsed.cause === 'number')) {
    note('The body is sent with a JSON Content-Type. curl would send it as a form.');
    return { template: jsonOf(data, note), type: 'application/json' };
  }
  const rows = Object.fromEntries(new URLSearchParams(data));
  const again = new URLSearchParams(rows)
    .toString()
    .replaceAll(encodeURIComponent(VARIABLE), VARIABLE);
  const isRows = again === data && /urlencoded/iu.test(named ?? FORM);
  return { template: withSecrets(templateOf(isRows ? rows : data)), type: FORM };
}

function textOfField(written: string, note: Note): string {
  if (/^[@<]/u.test(written)) throw new Refusal(FROM_FILE);
  const [, quoted, bare = '', rest = ''] =
    /^\s*(?:"((?:[^"\\]|\\.)*)"|([^;]*))(.*)$/su.exec(written) ?? [];
  if (rest.trim() !== '') note(`${rest} is left out of its field of the form.`);
  return quoted?.replaceAll(/\\(["\\])/gu, '$1') ?? bare.trimEnd();
}

/** The fields of `-F`; `undefined` if the command has none. */
export function bodyOfForm(options: readonly Option[], note: Note): Body | undefined {
  const fields = new Map<string, string[]>();
  for (const [option, value] of options.filter(([name]) => name.startsWith('form'))) {
    const [, name, written = ''] = /^([^=]+)=(.*)$/su.exec(value) ?? [];
    if (name === undefined) throw new Refusal('Each -F needs a name, a = and a value.');
    const text = option === 'form' ? textOfField(written, note) : written;
    if (/(?<!\r)\n/u.test(text)) note(`The newlines in ${name} are sent as CR LF.`);
    fields.set(name, [...(fields.get(name) ?? []), text]);
  }
  if (fields.size === 0) return undefined;
  const rows = Array.from(fields, ([name, texts]) => [name, texts.length > 1 ? texts : texts[0]]);
  return {
    template: withSecrets(templateOf(Object.fromEntries(rows))),
    type: 'multipart/form-data',
  };
}
