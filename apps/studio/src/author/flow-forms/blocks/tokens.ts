/** Finds the typed texts of a request that may be tokens, and puts secrets in their place. Pure. */
import { isDistinct, isIdempotencyHeader } from '@stormglass/core';
import type { Part, Template } from '../../../base/document/templates.ts';
import { looksRandom } from '../../../base/text/looks-random.ts';
import { hostOf } from '../../library/request-hosts.ts';
import { type BlockForm, partsOf } from './block-form.ts';

interface Found {
  /** Such as `the header Authorization`. */
  readonly place: string;
  readonly value: string;
  /**
   * Whether the offer begins ticked. The server hides a secret's value in each response, so a word or an id
   * that became one would be missing there.
   */
  readonly isLikely: boolean;
}

export interface Token extends Found {
  /** A free name for its secret. */
  readonly secret: string;
}

const CREDENTIAL = new RegExp(
  `(?:${[
    'auth|authorization|secret|passw(?:or)?d|pass|cookie',
    '(?<!(?:page|next|sync|continuation)[-_]?)token',
    '(?:api|app|access|auth|secret|private|subscription|functions)[-_]?key',
  ].join('|')})$`,
  'iu',
);
/** Services call a token so, and other things too. */
const MAYBE_CREDENTIAL = /^(?:key|code|sig|signature|appid|x-[\w-]+-key)$/iu;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/iu;
/** Such as `cus_NffrFeUfNV2Hib`. */
const PREFIXED_ID = /^[a-z]{2,8}_[A-Za-z\d]+$/u;

/** `undefined` for a value that is not worth an offer. */
function likelihoodOf(name: string, value: string): boolean | undefined {
  if (isIdempotencyHeader(name)) return undefined;
  if (CREDENTIAL.test(name)) return isDistinct(value);
  if (!looksRandom(value)) return undefined;
  if (MAYBE_CREDENTIAL.test(name)) return true;
  return UUID.test(value) || /^https?:/u.test(value) ? undefined : false;
}

type Replace = (found: Found) => Part;

function inValue(place: string, name: string, template: Template, replace: Replace): Template {
  const [only, ...others] = partsOf(template).filter((part) => part !== '');
  if (typeof only !== 'string' || others.length > 0) return template;
  const [, scheme = '', value = ''] =
    (/authorization$/iu.test(name) ? /^([A-Za-z-]+ +)?(\S.*)$/u : /^()(.+)$/u).exec(only.trim()) ??
    [];
  const isLikely = value === '' ? undefined : likelihoodOf(name, value);
  const part = isLikely === undefined ? value : replace({ place, value, isLikely });
  return typeof part === 'string' ? template : { text: scheme === '' ? [part] : [scheme, part] };
}

function inRows(noun: string, name: string, template: Template, replace: Replace): Template {
  if ('items' in template)
    return { items: template.items.map((one) => inRows(noun, name, one, replace)) };
  if ('members' in template)
    return {
      members: template.members.map(([own, one]) => [own, inRows(noun, own, one, replace)]),
    };
  return inValue(`the ${noun} ${name}`, name, template, replace);
}

const decoded = (text: string): string => new URLSearchParams(`a=${text}`).get('a') ?? text;

const inPairs = (text: string, where: string, replace: Replace): Part[] =>
  text.split(/((?:^|[?&])[^=&#?]+=[^&#]+)/u).flatMap((piece, at) => {
    const [, before = '', name = '', written = ''] = /^([?&]?([^=]+)=)(.*)$/su.exec(piece) ?? [];
    const value = decoded(written);
    const isLikely = at % 2 === 0 ? undefined : likelihoodOf(name, value);
    const part =
      isLikely === undefined ? piece : replace({ place: `${name} in ${where}`, value, isLikely });
    return typeof part === 'string' ? piece : [before, part];
  });

const inPath = (text: string, replace: Replace): Part[] =>
  text.split(/(?<!\/)(?<=[^:])(\/)/u).flatMap((piece) => {
    const value = decoded(piece.replaceAll('+', '%2B'));
    if (piece.includes('://') || !looksRandom(value)) return piece;
    const isLikely = !UUID.test(value) && !PREFIXED_ID.test(value);
    const part = replace({ place: 'the URL’s path', value, isLikely });
    return typeof part === 'string' ? piece : part;
  });

function inUrl(parts: readonly Part[], replace: Replace): Part[] {
  let isInQuery = false;
  return parts.flatMap((part) => {
    if (typeof part !== 'string') return part;
    const at = isInQuery ? 0 : part.search(/\?|$/u);
    isInQuery ||= at < part.length;
    return [...inPath(part.slice(0, at), replace), ...inPairs(part.slice(at), 'the URL', replace)];
  });
}

/** The block takes a text in one piece, up to its first chip. */
const joined = (parts: readonly Part[]): Part[] =>
  parts.reduce<Part[]>((before, part) => {
    const last = before.at(-1);
    if (typeof last === 'string' && typeof part === 'string')
      return before.with(before.length - 1, last + part);
    return part === '' ? before : [...before, part];
  }, []);

function replaced(form: BlockForm, replace: Replace): BlockForm {
  const change = (port: string, template: Template): Template => {
    if (port === 'url') return { text: joined(inUrl(partsOf(template), replace)) };
    if (port === 'headers') return inRows('header', '', template, replace);
    if (port !== 'body') return template;
    if (!('text' in template)) return inRows('field', 'body', template, replace);
    const parts = template.text.flatMap((part) =>
      typeof part === 'string' ? inPairs(part, 'the body', replace) : part,
    );
    return parts.length === template.text.length ? template : { text: joined(parts) };
  };
  return new Map(Array.from(form, ([port, one]) => [port, one && change(port, one)]));
}

/** @param taken the names of the space's secrets */
export function tokensIn(form: BlockForm, taken: readonly string[]): Token[] {
  const host = hostOf(form.get('url')) ?? '';
  const service = /(?:^|\.)([a-z][\w-]*)\.[a-z]+(?::\d+)?$/u.exec(host)?.[1];
  const stem = `${(service ?? 'api').toUpperCase().replaceAll('-', '_').slice(0, 40)}_TOKEN`;
  const found = new Map<string, Found>();
  replaced(form, (one) => {
    const isLikely = one.isLikely && !host.includes(one.value.toLowerCase());
    if (found.get(one.value)?.isLikely !== true) found.set(one.value, { ...one, isLikely });
    return one.value;
  });
  const names = new Set(taken);
  return [...found.values()]
    .toSorted((a, b) => Number(b.isLikely) - Number(a.isLikely))
    .map((one) => {
      let secret = stem;
      for (let count = 2; names.has(secret); count += 1) secret = `${stem}${count}`;
      names.add(secret);
      return { ...one, secret };
    });
}

export const withSecrets = (form: BlockForm, tokens: readonly Token[]): BlockForm =>
  replaced(form, ({ value }) => {
    const token = tokens.find((one) => one.value === value);
    return token === undefined ? value : { secret: token.secret };
  });
