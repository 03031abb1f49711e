/** Finds the typed texts of a request that may be tokens, and puts secrets in their place. Pure. */
import { isDistinct, isIdempotencyHeader } from '@stormglass/core';
import {
  textPartsOf,
  type Chip,
  type FormValue,
  rowsValue,
  shapeOf,
  type TextPart,
  textValue,
} from '../../base/document/form-values.ts';
import type { FormOf } from '../../base/document/forms.ts';
import { looksRandom } from '../../base/text/looks-random.ts';
import { hostOf } from '../library/request-hosts.ts';

type Request = FormOf<'request'>;

export interface Token {
  /** Such as `Authorization`, or `key in the URL`. */
  readonly place: string;
  readonly value: string;
  /**
   * Whether it is held back until the user decides. The server hides a secret's value in each response, so a
   * word or an id that became one would be missing there.
   */
  readonly isLikely: boolean;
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

type Replace = (found: Token) => TextPart;

function inValue(name: string, typed: string, replace: Replace): FormValue {
  const [, scheme = '', value = ''] =
    (/authorization$/iu.test(name) ? /^([A-Za-z-]+ +)?(\S.*)$/u : /^()(.+)$/u).exec(typed.trim()) ??
    [];
  const isLikely = value === '' ? undefined : likelihoodOf(name, value);
  const part = isLikely === undefined ? value : replace({ place: name, value, isLikely });
  if (typeof part === 'string') return typed;
  return scheme === '' ? part : textValue([scheme, part]);
}

function inRows(name: string, value: FormValue, replace: Replace): FormValue {
  const shape = shapeOf(value);
  if (shape.kind === 'list') return shape.items.map((item) => inRows(name, item, replace));
  if (shape.kind === 'rows')
    return rowsValue(shape.rows.map(([own, one]) => [own, inRows(own, one, replace)]));
  return typeof value === 'string' ? inValue(name, value, replace) : value;
}

const decoded = (text: string): string => new URLSearchParams(`a=${text}`).get('a') ?? text;

const inPairs = (text: string, where: string, replace: Replace): TextPart[] =>
  text.split(/((?:^|[?&])[^=&#?]+=[^&#]+)/u).flatMap((piece, at) => {
    const [, before = '', name = '', written = ''] = /^([?&]?([^=]+)=)(.*)$/su.exec(piece) ?? [];
    const value = decoded(written);
    const isLikely = at % 2 === 0 ? undefined : likelihoodOf(name, value);
    const part =
      isLikely === undefined ? piece : replace({ place: `${name} in ${where}`, value, isLikely });
    return typeof part === 'string' ? piece : [before, part];
  });

const inPath = (text: string, replace: Replace): TextPart[] =>
  text.split(/(?<!\/)(?<=[^:])(\/)/u).flatMap((piece) => {
    const value = decoded(piece.replaceAll('+', '%2B'));
    if (piece.includes('://') || !looksRandom(value)) return piece;
    const isLikely = !UUID.test(value) && !PREFIXED_ID.test(value);
    const part = replace({ place: 'The URL’s path', value, isLikely });
    return typeof part === 'string' ? piece : part;
  });

function inUrl(parts: readonly TextPart[], replace: Replace): TextPart[] {
  let isInQuery = false;
  return parts.flatMap((part) => {
    if (typeof part !== 'string') return part;
    const at = isInQuery ? 0 : part.search(/\?|$/u);
    isInQuery ||= at < part.length;
    return [...inPath(part.slice(0, at), replace), ...inPairs(part.slice(at), 'the URL', replace)];
  });
}

function inBody(body: FormValue, replace: Replace): FormValue {
  const parts = textPartsOf(body);
  if (parts === undefined) return inRows('The body', body, replace);
  return textValue(
    parts.flatMap((part) => (typeof part === 'string' ? inPairs(part, 'the body', replace) : part)),
  );
}

function replaced(form: Request, replace: Replace): Request {
  const { url, headers, body } = form;
  const address = textPartsOf(url);
  return {
    ...form,
    url: address === undefined ? url : textValue(inUrl(address, replace)),
    ...(headers !== undefined && { headers: inRows('', headers, replace) }),
    ...(body !== undefined && { body: inBody(body, replace) }),
  };
}

/** The likely ones come first. */
export function tokensIn(form: Request): Token[] {
  const host = hostOf(form.url) ?? '';
  const found = new Map<string, Token>();
  replaced(form, (token) => {
    const isLikely = token.isLikely && !host.includes(token.value.toLowerCase());
    if (found.get(token.value)?.isLikely !== true) found.set(token.value, { ...token, isLikely });
    return token.value;
  });
  return [...found.values()].toSorted((a, b) => Number(b.isLikely) - Number(a.isLikely));
}

/** @param chips by the value of each token that is to go */
export const withoutTokens = (form: Request, chips: ReadonlyMap<string, Chip>): Request =>
  chips.size === 0 ? form : replaced(form, ({ value }) => chips.get(value) ?? value);
