/** A block's texts as its form holds them, where every value is typed text, and the way back. Pure. */
import { type DagNode, isKey } from '@stormglass/core';
import {
  chipsIn,
  type Part,
  plainValueOf,
  type Template,
  templateOfPort,
} from '../../../base/document/templates.ts';
import { readTyped, typedText } from '../../../base/run/form/invocation-form.ts';
import { type CurlRequest, urlOf } from '../../library/read-curl.ts';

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

function asTyped(template: Template, isJson: boolean): Template {
  if ('members' in template)
    return { members: template.members.map(([name, one]) => [name, asTyped(one, isJson)]) };
  if ('value' in template) return { text: [JSON.stringify(template.value)] };
  const literal = isJson ? literalOf(template) : undefined;
  return literal === undefined ? template : { text: [lineOf(literal)] };
}

function asStored(template: Template, isJson: boolean): Template {
  if ('members' in template) {
    const filled = template.members.filter(([name, one]) => name !== '' || !isBlank(one));
    return { members: filled.map(([name, one]) => [name.trim(), asStored(one, isJson)]) };
  }
  const typed = readTyped((isJson ? literalOf(template) : undefined) ?? '');
  if (typed.kind === 'json')
    return typeof typed.value === 'string' ? { text: [typed.value] } : { value: typed.value };
  return { text: partsOf(template).filter((part) => part !== '') };
}

export const formOfTexts = (texts: BlockForm): BlockForm =>
  new Map(Array.from(texts, ([port, one]) => [port, one && asTyped(one, holdsJson(port))]));

export const formOfBlock = (node: DagNode, ports: readonly string[]): BlockForm =>
  formOfTexts(new Map(ports.map((port) => [port, templateOfPort(node, port)])));

export const formOfCurl = ({ method, url, headers, body }: CurlRequest): BlockForm =>
  formOfTexts(
    new Map<string, Template | undefined>([
      ['url', { text: [url] }],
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

function memberError(port: string, template: Template): string | undefined {
  if ('value' in template) return undefined;
  if ('text' in template) {
    const typed = readTyped((holdsJson(port) ? literalOf(template) : undefined) ?? '');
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
  const isJsonByHand = [body, texts.get('value')]
    .map((one) => partsOf(one))
    .some(
      ([first, second]) =>
        second !== undefined && typeof first === 'string' && /^\s*[[{]/u.test(first),
    );
  if (isJsonByHand)
    return 'This would be one text, and no JSON. Choose Object to put fields into JSON.';
  return (
    urlError(partsOf(texts.get('url'))) ??
    Array.from(form, ([port, one]) => one && memberError(port, one)).find(
      (error) => error !== undefined,
    )
  );
}

function literalsIn(template: Template): string[] {
  if ('members' in template) return template.members.flatMap(([, one]) => literalsIn(one));
  return partsOf(template).filter((part) => typeof part === 'string');
}

/** A name in braces, such as `{id}`, which other tools would fill in. */
export const bracedIn = (form: BlockForm): string | undefined =>
  [...form.values()]
    .flatMap((one) => (one === undefined ? [] : literalsIn(one)))
    .map((text) => /\$?\{\{?\s*[\w.]+\s*\}\}?/u.exec(text)?.[0])
    .find((found) => found !== undefined);
