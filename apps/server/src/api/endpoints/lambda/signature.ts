/**
 * Checks AWS Signature Version 4 in a request's `Authorization` header. AWS's own signer is not used, since
 * it would bring several megabytes of packages for these lines.
 */
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { unescape } from 'node:querystring';

const ALGORITHM = 'AWS4-HMAC-SHA256';
const SERVICE = 'lambda';
/** As at AWS. From this difference on, the SDKs correct their clock by the answer's `Date` and try again. */
const SKEW_MS_MAX = 5 * 60_000;
const AMZ_DATE = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/u;

export interface Authorization {
  readonly accessKeyId: string;
  /** Date, region, service and `aws4_request`. */
  readonly scope: readonly string[];
  readonly signedHeaders: string;
  readonly signature: string;
}

export interface SignedRequest {
  readonly method: string;
  /** Path and query as the client sent them. */
  readonly url: string;
  /** The values of each header, by its name in lower case. */
  readonly headers: Readonly<Partial<Record<string, readonly string[]>>>;
  /** SHA-256 in hex of the body that arrived, whatever `X-Amz-Content-Sha256` claims. */
  readonly bodyHash: string;
}

/** `undefined` if the header is absent, or is no signature of this version. */
export function parseAuthorization(header: string | undefined): Authorization | undefined {
  if (header?.startsWith(`${ALGORITHM} `) !== true) return undefined;
  const fields = header.slice(ALGORITHM.length).split(/[\s,]+/u);
  const field = (name: string): string =>
    fields.find((candidate) => candidate.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
  const [accessKeyId = '', ...scope] = field('Credential').split('/');
  return {
    accessKeyId,
    scope,
    signedHeaders: field('SignedHeaders'),
    signature: field('Signature'),
  };
}

/** Leaves only the unreserved characters of RFC 3986. */
const encode = (text: string): string =>
  encodeURIComponent(text).replaceAll(
    /[!'()*]/gu,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );

const compare = (a = '', b = ''): number => Number(a > b) - Number(a < b);

function canonicalQuery(query: string): string {
  const pairs = query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [name = '', ...value] = pair.split('=');
      return [name, value.join('=')].map((part) => encode(unescape(part)));
    });
  return pairs
    .toSorted((a, b) => compare(a[0], b[0]) || compare(a[1], b[1]))
    .map((pair) => pair.join('='))
    .join('&');
}

function canonicalRequest(request: SignedRequest, signedHeaders: string): string {
  const [path = '', ...query] = request.url.split('?');
  const headers = signedHeaders.split(';').map((name) => {
    const values = Object.hasOwn(request.headers, name) ? request.headers[name] : undefined;
    return `${name}:${values?.map((value) => value.trim().replaceAll(/\s+/gu, ' ')).join() ?? ''}\n`;
  });
  return [
    request.method,
    // The path is encoded a second time, as for every service but S3.
    path.split(/\/+/u).map(encode).join('/'),
    canonicalQuery(query.join('?')),
    headers.join(''),
    signedHeaders,
    request.bodyHash,
  ].join('\n');
}

const amzDateOf = (ms: number): string => new Date(ms).toISOString().replaceAll(/[-:]|\.\d+/gu, '');

const hmac = (key: Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** Why the signature does not hold, as a sentence; `undefined` if it does. Any region is accepted. */
export function signatureProblemOf(
  request: SignedRequest,
  { scope, signedHeaders, signature }: Authorization,
  secret: string,
  nowMs: number,
): string | undefined {
  const date = request.headers['x-amz-date']?.[0] ?? '';
  const signedAtMs = AMZ_DATE.test(date)
    ? Date.parse(date.replace(AMZ_DATE, '$1-$2-$3T$4:$5:$6Z'))
    : Number.NaN;
  if (Number.isNaN(signedAtMs)) return 'X-Amz-Date has to be a time such as 20270131T235959Z.';
  const wanted = [date.slice(0, 8), scope[1], SERVICE, 'aws4_request'].join('/');
  if (scope.join('/') !== wanted)
    return `The credential has to be scoped to ${date.slice(0, 8)}/REGION/${SERVICE}/aws4_request.`;
  if (!signedHeaders.split(';').includes('host')) return 'The header Host has to be signed.';
  if (Math.abs(nowMs - signedAtMs) > SKEW_MS_MAX) {
    // Some SDKs recognize a wrong clock by these beginnings.
    const what = signedAtMs < nowMs ? 'Signature expired' : 'Signature not yet current';
    return `${what}: ${date} is more than 5 minutes from the server's time, ${amzDateOf(nowMs)}.`;
  }
  const hash = createHash('sha256').update(canonicalRequest(request, signedHeaders)).digest('hex');
  const key = scope.reduce<Buffer>(hmac, Buffer.from(`AWS4${secret}`));
  const expected = hmac(key, [ALGORITHM, date, wanted, hash].join('\n'));
  return /^[\da-f]{64}$/u.test(signature) &&
    timingSafeEqual(Buffer.from(signature, 'hex'), expected)
    ? undefined
    : "The signature does not match the request. Check the API key's secret, and that no proxy changes Host, path or body.";
}
