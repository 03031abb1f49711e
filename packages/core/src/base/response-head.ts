/**
 * The status and headers of the HTTP response that a run's result describes. The scheduler needs the status
 * before the commit, and the endpoint afterwards.
 */
import type { EncodedValue, NodeId } from './ids.ts';

/** `fault` completes the sentence "The response has …". It never quotes the result. */
export interface UnusableResponse {
  readonly fault: string;
}

interface ResponseHead {
  readonly status: number;
  /** Keyed by lower-case header name. */
  readonly headers: Map<string, string[]>;
}

/** The results of the sinks that succeeded. */
type Results = ReadonlyMap<NodeId, EncodedValue | undefined>;

type Members = Readonly<Record<string, unknown>>;

/**
 * Headers that a function may not set. The server controls the framing of the response, and a service worker
 * with a wider scope could serve the paths of other spaces.
 */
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

const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/u;
const HEADER_VALUE = /^[\t\u0020-\u007E\u0080-\u00FF]*$/u;
/** Forwarding machines and most clients do not accept longer headers. */
const HEADERS_LENGTH_MAX = 15 * 1024;

const hasMembers = (value: unknown): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function headerTextOf(name: string, value: unknown): string | undefined {
  if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean')
    return undefined;
  const text =
    name === 'location'
      ? String(value)
          .toWellFormed()
          .replaceAll(/\P{ASCII}+/gu, encodeURIComponent)
      : String(value);
  return HEADER_NAME.test(name) && HEADER_VALUE.test(text) ? text : undefined;
}

/** Also accepts `multiValueHeaders` and `cookies`, which handlers written for API Gateway return. */
function headersOf(result: Members): Map<string, string[]> | undefined {
  const headers = new Map<string, string[]>();
  const groups = [
    result['headers'],
    result['multiValueHeaders'],
    { 'set-cookie': result['cookies'] },
  ];
  for (const group of groups.map((captured) => captured ?? {})) {
    if (!hasMembers(group)) return undefined;
    for (const [written, values] of Object.entries(group)) {
      const name = written.toLowerCase();
      for (const value of [values ?? []].flat()) {
        const text = headerTextOf(name, value);
        if (text === undefined) return undefined;
        if (NOT_A_FUNCTIONS.has(name)) continue;
        const known = headers.get(name) ?? [];
        known.push(text);
        headers.set(name, known);
      }
    }
  }
  return headers;
}

const OF_RESPONSE =
  /^(?:status(?:Code|Description|Text)|headers|multiValueHeaders|cookies|body|isBase64Encoded)$/u;
const STRAY_FIELD = 'a field that no response has';

/** @param result has a `statusCode` */
export function headOfResponse(result: Members): ResponseHead | UnusableResponse {
  if (!Object.keys(result).every((name) => OF_RESPONSE.test(name))) return { fault: STRAY_FIELD };
  const { statusCode } = result;
  // API Gateway accepts the status as a string, and existing handlers rely on that.
  const status = typeof statusCode === 'string' ? Number(statusCode) : statusCode;
  if (typeof status !== 'number' || !Number.isInteger(status) || status < 200 || status > 599)
    return { fault: 'a statusCode that is not a whole number from 200 to 599' };
  const headers = headersOf(result);
  if (headers === undefined) return { fault: 'a header that HTTP does not allow' };
  const lines = [...headers].flatMap(([name, values]) =>
    values.map((value) => `${name}: ${value}`),
  );
  return lines.join('\r\n').length > HEADERS_LENGTH_MAX
    ? { fault: 'more than 15 KB of headers' }
    : { status, headers };
}

const FIELD = '"statusCode":';
/** The same to any reader of JSON. */
const FIELD_OF_DATA = String.raw`"\u0073tatusCode":`;

/**
 * Spells a value so that no object in it describes a response (docs/internals/runs.md#data-and-responses).
 */
export const asData = (value: EncodedValue): EncodedValue => value.replaceAll(FIELD, FIELD_OF_DATA);

/**
 * The JSON of a part of a value. The part is data if the value has data, or if it lies inside a response.
 * @param whole the text from which `decoded` was parsed
 */
export function textOfPart(whole: EncodedValue, decoded: unknown, part: unknown): EncodedValue {
  const text = JSON.stringify(part);
  if (text === undefined || !text.includes(FIELD)) return text;
  const isInResponse =
    part !== decoded && hasMembers(decoded) && Object.hasOwn(decoded, 'statusCode');
  return isInResponse || whole.includes(FIELD_OF_DATA) ? asData(text) : text;
}

/** Undoes {@link asData}, for a caller. */
export const plainlySpelled = (value: EncodedValue): EncodedValue =>
  value.replaceAll(FIELD_OF_DATA, FIELD);

/** A cheap check that rules out most results without parsing them. */
export const mayDescribeResponse = (result: EncodedValue): boolean =>
  result.startsWith('{') && result.includes(FIELD);

/** A response with a status of 400 or above. An invalid one counts as 500. */
export interface ErrorResponse {
  readonly range: '4xx' | '5xx';
  /** Completes "The response has …". */
  readonly what: string;
  /** The result has a `statusCode`, and may have been meant as data. */
  readonly isAmbiguous?: boolean;
}

export function errorResponseOf(result: EncodedValue): ErrorResponse | undefined {
  const value: unknown = mayDescribeResponse(result) ? JSON.parse(result) : undefined;
  if (!hasMembers(value) || !Object.hasOwn(value, 'statusCode')) return undefined;
  const head = headOfResponse(value);
  if ('fault' in head)
    return { range: '5xx', what: head.fault, isAmbiguous: head.fault === STRAY_FIELD };
  if (head.status < 400) return undefined;
  return { range: head.status < 500 ? '4xx' : '5xx', what: `the status ${head.status}` };
}

/**
 * Picks the sink whose result is the response of a DAG with `respondWith`. Returns the empty string unless
 * exactly one of the listed sinks succeeded. The results are then treated as plain data.
 */
export function responderAmong(results: Results, respondWith: readonly NodeId[]): NodeId {
  const [only = '', second] = respondWith.filter((node) => results.has(node));
  return second === undefined ? only : '';
}

/**
 * The sink whose result may describe the response, with that result.
 * @param responder from {@link responderAmong}; absent without `respondWith`
 */
export function responseAmong(
  results: Results,
  responder: NodeId | undefined,
): readonly [NodeId, EncodedValue | undefined] | undefined {
  if (responder === undefined)
    return results.size === 1 ? results.entries().next().value : undefined;
  return results.has(responder) ? [responder, results.get(responder)] : undefined;
}
