/**
 * Builds the history's record of a function's request, truncated and without secrets or credentials.
 */
import type { RecordedRequest } from '@stormglass/contract';
import {
  type InvocationId,
  isCredentialName,
  isIdempotencyHeader,
  markOfSecret,
  maskCredentials,
  MASKED,
  orUndefined,
  replaceCredential,
  replacePlaceholders,
  SCHEME,
  utf8BytesOf,
} from '@stormglass/core';
import { type FetchRequest, isConnectionHeader } from '@stormglass/runtime';
import type { ReplacedBudget } from '../log/replaced-budget.ts';
import type { RunMasking } from '../ports/masking.ts';

const RECORDED_BODY_BYTES_MAX = 16 * 1024;
/** For the URL, and for all headers together. */
const RECORDED_HEAD_BYTES_MAX = 8 * 1024;
/**
 * Masking runs before truncation, on twice as much text, so that truncation cannot leave part of a secret.
 */
const SEEN_LENGTH_MAX = 2 * RECORDED_BODY_BYTES_MAX;

type Masks = Pick<RunMasking, 'inText' | 'dropsBodies'>;

/** The names of secrets stay, and any other text in the value is masked. */
const credentialText = (value: string): string => replaceCredential(value, () => MASKED);

const urlText = (url: string): string =>
  maskCredentials(url.replace(/(?<=^[^/]*\/\/)[^/?#]*(?=@)/u, credentialText));

function headerText(name: string, value: string, hide: (text: string) => string): string {
  if (!isCredentialName(name, 'header') || isIdempotencyHeader(name)) return hide(value);
  const scheme = SCHEME.exec(value)?.[0] ?? '';
  const given = value.slice(scheme.length);
  // Decode Basic credentials, because Base64 would hide which secret they contain.
  const pair = /^basic/iu.test(scheme) ? hide(orUndefined(() => atob(given)) ?? '') : '';
  return scheme + credentialText(pair.includes('[secret ') ? pair : hide(given));
}

/** Truncates text to `bytesMax` bytes of UTF-8, without splitting a character. */
function beginningOf(text: string, bytesMax: number): string {
  if (text.length * 3 <= bytesMax) return text;
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(bytesMax)).read);
}

/** The part of the body that masking sees. */
function seenOf({ body = '', isBase64Encoded }: FetchRequest) {
  if (!isBase64Encoded) {
    const text = body.slice(0, SEEN_LENGTH_MAX);
    return {
      text,
      bytes: utf8BytesOf(body),
      isWhole: text.length === body.length,
      isBinary: false,
    };
  }
  const padding = body.endsWith('==') ? 2 : Number(body.endsWith('='));
  const bytes = Math.floor((body.length / 4) * 3) - padding;
  const decoded = orUndefined(() => atob(body.slice(0, Math.floor(SEEN_LENGTH_MAX / 3) * 4))) ?? '';
  const seen = Uint8Array.from(decoded, (sign) => sign.charCodeAt(0));
  const isWhole = seen.length >= bytes;
  const decode = (fatal: boolean): string =>
    new TextDecoder('utf-8', { fatal, ignoreBOM: true }).decode(seen, { stream: !isWhole });
  const text = orUndefined(() => decode(true));
  return { text: text ?? decode(false), bytes, isWhole, isBinary: text === undefined };
}

export function requestRecordOf(
  id: InvocationId,
  request: FetchRequest,
  masks: Masks,
): RecordedRequest {
  const { method } = request;
  const hide = (text: string): string =>
    replacePlaceholders(masks.inText(id, text), (_, name) => markOfSecret(name));
  const truncated = new Set<NonNullable<RecordedRequest['truncated']>[number]>();
  const cut = (part: 'url' | 'headers' | 'body', text: string, bytesMax: number): string => {
    const beginning = beginningOf(text, bytesMax);
    if (beginning !== text) truncated.add(part);
    return beginning;
  };
  const url = cut('url', urlText(hide(request.url)), RECORDED_HEAD_BYTES_MAX);
  const seen = seenOf(request);
  const bodyBytes = seen.bytes;
  if (masks.dropsBodies(id))
    return { method, url: url.replace(/[?#].*/su, ''), headers: [], bodyBytes, isNotKept: true };
  const headers: RecordedRequest['headers'] = [];
  let room = RECORDED_HEAD_BYTES_MAX;
  for (const [given, value] of request.headers) {
    const name = given.toLowerCase();
    if (isConnectionHeader(name)) continue;
    room -= name.length;
    if (room <= 0) truncated.add('headers');
    else headers.push([name, cut('headers', headerText(name, value, hide), room)]);
    room -= utf8BytesOf(headers.at(-1)?.[1] ?? '');
  }
  const body = cut('body', maskCredentials(hide(seen.text)), RECORDED_BODY_BYTES_MAX);
  if (!seen.isWhole) truncated.add('body');
  return {
    method,
    url,
    headers,
    ...(request.body !== undefined && { body }),
    bodyBytes,
    ...(truncated.size > 0 && { truncated: [...truncated] }),
    ...(seen.isBinary && { isBinary: true }),
  };
}

/** The text for the history; `undefined` if the budget has no room for the request. */
export function archivedRequestText(
  id: InvocationId,
  request: FetchRequest,
  masks: Masks,
  budget: ReplacedBudget,
): string | undefined {
  const head = request.headers.reduce((sum, [, value]) => sum + value.length, request.url.length);
  const bytes =
    Math.min(head, 2 * RECORDED_HEAD_BYTES_MAX) +
    Math.min(request.body?.length ?? 0, RECORDED_BODY_BYTES_MAX);
  return budget.takeBytes(bytes) ? JSON.stringify(requestRecordOf(id, request, masks)) : undefined;
}
