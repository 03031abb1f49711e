/**
 * Turns the result of a run into an HTTP response.
 */
import { isRecord } from '@stormglass/control';
import { validateHeaderName, validateHeaderValue } from '../../http/node-http.ts';
import { isStudioCookie } from './credentials.ts';

export interface ResultResponse {
  readonly status: number;
  /** By lower-case name. */
  readonly headers: Map<string, string | string[]>;
  readonly body: string | Buffer;
}

/** `fault` completes "The response has …", and quotes nothing of the result. */
type Unusable = { readonly fault: string };

const TEXT = 'text/plain; charset=utf-8';
const BYTES = 'application/octet-stream';
const JSON_TYPE = 'application/json; charset=utf-8';

/** The server frames the response. A service worker with a wider scope would serve other spaces' paths. */
const NOT_A_FUNCTIONS: ReadonlySet<string> = new Set([
  'connection',
  'content-length',
  'keep-alive',
  'proxy-connection',
  'service-worker-allowed',
  'te',
  'trailer',
  'transfer-encoding',
  'upgrade',
]);

const typed = (type: string, body: string | Buffer): ResultResponse => ({
  status: 200,
  headers: new Map([['content-type', type]]),
  body,
});

function responseOfValue(value: unknown, text = JSON.stringify(value)): ResultResponse {
  if (typeof value === 'string') return typed(TEXT, value);
  const bytes = isRecord(value) && Object.keys(value).length === 1 ? value['$bytes'] : undefined;
  return typeof bytes === 'string'
    ? typed(BYTES, Buffer.from(bytes, 'base64'))
    : typed(JSON_TYPE, text);
}

function headerTextOf(name: string, value: unknown): string | undefined {
  if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean')
    return undefined;
  const text =
    name === 'location'
      ? String(value)
          .toWellFormed()
          .replaceAll(/\P{ASCII}+/gu, encodeURIComponent)
      : String(value);
  try {
    validateHeaderName(name);
    validateHeaderValue(name, text);
    return text;
  } catch {
    return undefined;
  }
}

/** Takes `multiValueHeaders` and `cookies` too, which handlers for API Gateway return. */
function headersOf(result: Readonly<Record<string, unknown>>): Map<string, string[]> | undefined {
  const headers = new Map<string, string[]>();
  const groups = [
    result['headers'],
    result['multiValueHeaders'],
    { 'set-cookie': result['cookies'] },
  ];
  for (const group of groups.map((one) => one ?? {})) {
    if (!isRecord(group)) return undefined;
    for (const [written, values] of Object.entries(group)) {
      const name = written.toLowerCase();
      for (const value of [values ?? []].flat()) {
        const text = headerTextOf(name, value);
        if (text === undefined) return undefined;
        if (NOT_A_FUNCTIONS.has(name) || (name === 'set-cookie' && isStudioCookie(text))) continue;
        const known = headers.get(name) ?? [];
        known.push(text);
        headers.set(name, known);
      }
    }
  }
  return headers;
}

/** Forwarding machines and most clients read no more. */
const HEADERS_LENGTH_MAX = 15 * 1024;

function describedResponse(
  result: Readonly<Record<string, unknown>>,
  textType: string,
): ResultResponse | Unusable {
  const { statusCode, body, isBase64Encoded } = result;
  // API Gateway takes a status in quotes, and published handlers rely on that.
  const status = typeof statusCode === 'string' ? Number(statusCode) : statusCode;
  if (typeof status !== 'number' || !Number.isInteger(status) || status < 200 || status > 599)
    return { fault: 'a statusCode that is not a whole number from 200 to 599' };
  const headers = headersOf(result);
  if (headers === undefined) return { fault: 'a header that HTTP does not allow' };
  const lines = [...headers].flatMap(([name, values]) => values.map((one) => `${name}: ${one}`));
  if (lines.join('\r\n').length > HEADERS_LENGTH_MAX)
    return { fault: 'more than 15 KB of headers' };
  if (body === undefined || body === null || body === '') return { status, headers, body: '' };
  const content =
    isBase64Encoded === true && typeof body === 'string'
      ? typed(BYTES, Buffer.from(body, 'base64'))
      : typeof body === 'string'
        ? typed(textType, body)
        : responseOfValue(body);
  return { status, headers: new Map([...content.headers, ...headers]), body: content.body };
}

/** @param text the result as JSON text; empty if there is none */
export function responseOfResult(text: string, textType = TEXT): ResultResponse | Unusable {
  if (text === '') return { status: 204, headers: new Map(), body: '' };
  // Most results are plain JSON, which is sent without being parsed.
  const mayBeMore =
    text.startsWith('"') ||
    text.startsWith('{"$bytes":') ||
    (text.startsWith('{') && text.includes('"statusCode":'));
  if (!mayBeMore) return typed(JSON_TYPE, text);
  const value: unknown = JSON.parse(text);
  return isRecord(value) && Object.hasOwn(value, 'statusCode')
    ? describedResponse(value, textType)
    : responseOfValue(value, text);
}

export const responseOfSinks = (text: string): ResultResponse => typed(JSON_TYPE, text);
