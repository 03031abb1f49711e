/** A block's texts as its form holds them, where every value is typed text, and the way back. Pure. */
import { type DagNode, isKey, parseJsonText } from '@stormglass/core';
import {
  chipsIn,
  innerOf,
  type Part,
  plainValueOf,
  type Template,
  templateOf,
  templateOfPort,
} from '../../../base/document/templates.ts';
import { readTyped, typedText } from '../../../base/run/form/invocation-form.ts';
import type { CurlRequest } from '../../library/curl/read-curl.ts';
import { urlOf } from '../../library/pasted-text.ts';

/** By port. `undefined` for one without a fixed value. */
export type BlockForm = ReadonlyMap<string, Template | undefined>;

/** In these ports, `500` is a number and `"500"` a text. */
export const holdsJson = (port: string): boolean => port === 'body' || port === 'value';

export const partsOf = (template: Template | undefined): readonly Part[] =>
  template !== undefined && 'text' in template ? template.text : [];

const isBlank = (template: Template): boolean =>
  'text' in template && template.text.every((part) => part === '');

const literalOf = (template: Template): string | undefined =>
  'text' in template && chipsIn(template).length === 0 ? String(plainValueOf(template)) : undefined;

/** A field of one line would drop a line end, which JSON spells out. */
const lineOf = (value: unknown): string =>
  /[\r\n]/u.test(typedText(value)) ? JSON.stringify(value) : typedText(value);

/**
 * The parts inside the quotes of a text with chips, such as `"Hello,\n‹name›"`; `undefined` without those.
 */
function unquoted(parts: readonly Part[]): Part[] | undefined {
  const chips = parts.filter((part) => typeof part !== 'string');
  const text = parts.map((part) => (typeof part === 'string' ? part : CHIP)).join('');
  const parsed = parseJsonText(text);
  if (!parsed.ok || typeof parsed.value !== 'string') return undefined;
  return parsed.value.split(CHIP).flatMap((piece, at) => [piece, ...chips.slice(at, at + 1)]);
}

/** Unicode reserves this sign, so no typed text has it. */
const CHIP = '\uFDD0';

function quotedIfNeeded(parts: readonly Part[]): readonly Part[] {
  const hasLineEnd = parts.some((part) => typeof part === 'string' && /[\r\n]/u.test(part));
  const isChipAsText = parts.length === 2 && parts[0] === '';
  if (!hasLineEnd && !isChipAsText && unquoted(parts) === undefined) return parts;
  const escaped = parts.map((part) =>
    typeof part === 'string' ? JSON.stringify(part).slice(1, -1) : part,
  );
  return ['"', ...escaped, '"'];
}

function asTyped(stored: Template, isJson: boolean): Template {
  const template = 'value' in stored ? templateOf(stored.value) : stored;
  if ('members' in template)
    return { members: template.members.map(([name, one]) => [name, asTyped(one, isJson)]) };
  if ('items' in template) return { items: template.items.map((one) => asTyped(one, isJson)) };
  if ('value' in template) return { text: [JSON.stringify(template.value)] };
  if (!isJson) return template;
  const literal = literalOf(template);
  return { text: literal === undefined ? quotedIfNeeded(template.text) : [lineOf(literal)] };
}

function asStored(template: Template, isJson: boolean): Template {
  if ('members' in template) {
    const filled = template.members.filter(([name, one]) => name !== '' || !isBlank(one));
    return { members: filled.map(([name, one]) => [name.trim(), asStored(one, isJson)]) };
  }
  if ('items' in template)
    return {
      items: template.items.filter((one) => !isBlank(one)).map((one) => asStored(one, isJson)),
    };
  const typed = readTyped((isJson ? literalOf(template) : undefined) ?? '');
  if (typed.kind === 'json')
    return typeof typed.value === 'string' ? { text: [typed.value] } : { value: typed.value };
  const inQuotes = isJson ? unquoted(partsOf(template)) : undefined;
  const text = (inQuotes ?? partsOf(template)).filter((part) => part !== '');
  // A chip alone would keep its type.
  return { text: inQuotes !== undefined && text.length === 1 ? ['', ...text] : text };
}

export const formOfTexts = (texts: BlockForm): BlockForm =>
  new Map(Array.from(texts, ([port, one]) => [port, one && asTyped(one, holdsJson(port))]));

export const formOfBlock = (node: DagNode, ports: readonly string[]): BlockForm =>
  formOfTexts(new Map(ports.map((port) => [port, templateOfPort(node, port)])));

export const formOfCurl = ({ method, url, headers, body }: CurlRequest): BlockForm =>
  formOfTexts(
    new Map<string, Template | undefined>([
      ['url', { text: url }],
      ['method', { text: [method] }],
      ['headers', { members: headers }],
      ['body', body],
    ]),
  );

function storedOf(port: string, template: Template | undefined): Template | undefined {
  if (template === undefined || isBlank(template)) return undefined;
  const stored = asStored(template, holdsJson(port));
  if (port === 'headers' && 'members' in stored && stored.members.length === 0) return undefined;
  const [first, ...rest] = partsOf(stored);
  if (port !== 'url' || typeof first !== 'string') return stored;
  return { text: [urlOf(rest.length === 0 ? first.trim() : first.trimStart()), ...rest] };
}

export const textsOfForm = (form: BlockForm): BlockForm =>
  new Map(Array.from(form, ([port, one]) => [port, storedOf(port, one)]));

const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/u;

/** A field in such a text would not be escaped, and the whole would not be sent as JSON. */
function isJsonByHand(parts: readonly Part[]): boolean {
  const text = parts.map((part) => (typeof part === 'string' ? part : '0')).join('');
  const isJson =
    /^\s*(?:\{\s*"|\[\s*[[{"])/u.test(text) || (/^\s*\[.*,/u.test(text) && parseJsonText(text).ok);
  return isJson && parts.some((part) => typeof part !== 'string');
}

function memberError(port: string, template: Template): string | undefined {
  if ('value' in template) return undefined;
  if ('items' in template)
    return template.items.map((one) => memberError(port, one)).find((error) => error !== undefined);
  if ('text' in template) {
    if (!holdsJson(port)) return undefined;
    if (isJsonByHand(unquoted(template.text) ?? template.text))
      return `A text of ${port} has a field inside JSON, and would be sent as one text. Choose Object or List, or add an inner one, and put the field into a row.`;
    const typed = readTyped(literalOf(template) ?? '');
    return typed.kind === 'refused' ? `A value of ${port} ${typed.reason}` : undefined;
  }
  const filled = template.members.filter(([name, one]) => name !== '' || !isBlank(one));
  const names = filled.map(([name]) => (port === 'headers' ? name.toLowerCase() : name).trim());
  if (names.includes('')) return `Each row of ${port} needs a name.`;
  const twice = names.find((name, at) => names.indexOf(name) < at);
  if (twice !== undefined) return `${port} has two rows called ${twice}.`;
  const odd = names.find((name) =>
    port === 'headers' ? !HEADER_NAME.test(name) : name === '__proto__',
  );
  if (odd !== undefined) return `A row of ${port} cannot be called ${odd}.`;
  return filled.map(([, one]) => memberError(port, one)).find((error) => error !== undefined);
}

function urlError([first, second]: readonly Part[]): string | undefined {
  if (first === undefined) return undefined;
  if (typeof first !== 'string' || (second !== undefined && !/^\w+:\/\/[^/?#]+[/?#]/u.test(first)))
    return 'A field or a secret cannot be a part of the host. Put a / before it.';
  return /^https?:$/u.test(URL.parse(first)?.protocol ?? '')
    ? undefined
    : 'The URL must begin like https://api.pay.example/.';
}

/** Why the form cannot be kept, if there is a reason. */
export function errorOf(form: BlockForm): string | undefined {
  const texts = textsOfForm(form);
  const [key, method, body] = ['key', 'method', 'body'].map((port) => texts.get(port));
  const plainKey = key && literalOf(key);
  if (plainKey !== undefined && !isKey(plainKey)) return 'The key is too long.';
  if (body !== undefined && method !== undefined && /^(?:GET|HEAD)$/u.test(literalOf(method) ?? ''))
    return `A ${literalOf(method)} has no body. Choose another method, or no body.`;
  return (
    urlError(partsOf(texts.get('url'))) ??
    Array.from(form, ([port, one]) => one && memberError(port, one)).find(
      (error) => error !== undefined,
    )
  );
}

function literalsIn(template: Template): string[] {
  const own = partsOf(template).filter((part) => typeof part === 'string');
  return [...own, ...innerOf(template).flatMap((one) => literalsIn(one))];
}

/** A name in braces, such as `{id}`, which other tools would fill in. */
export const bracedIn = (form: BlockForm): string | undefined =>
  [...form.values()]
    .flatMap((one) => (one === undefined ? [] : literalsIn(one)))
    .map((text) => /\$?\{\{?\s*[\w.]+\s*\}\}?/u.exec(text)?.[0])
    .find((found) => found !== undefined);
