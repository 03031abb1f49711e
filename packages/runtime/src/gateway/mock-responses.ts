/**
 * Mock responses to `fetch`: which mocks match a request, and what the function receives.
 */
import type { MockResponse } from '@stormglass/contract';
import { deliveryOfLastHop } from '@stormglass/core';
import type { FetchOutcome } from '../protocol/values/outbound.ts';

type Pattern = Pick<MockResponse, 'url' | 'method' | 'node'>;

/** `fetch` adds a trailing slash to a bare host, which the user's pattern may omit. */
const fits = (pattern: string, url: string): boolean =>
  pattern.endsWith('*')
    ? url.startsWith(pattern.slice(0, -1))
    : url === pattern || url === `${pattern}/`;

/** The mocks that match the request. Exact URL matches take precedence over patterns with a `*`. */
export function mocksFor<Mock extends Pattern>(
  mocks: readonly Mock[],
  { node, method, url }: Readonly<Record<keyof Pattern, string>>,
): readonly Mock[] {
  const fitting = mocks.filter(
    (mock) =>
      fits(mock.url, url) &&
      (mock.method?.toUpperCase() ?? method) === method &&
      (mock.node ?? node) === node,
  );
  const whole = fitting.filter((one) => !one.url.endsWith('*'));
  return whole.length > 0 ? whole : fitting;
}

const sizeOf = (body: string, isBase64Encoded: boolean): number =>
  isBase64Encoded
    ? Math.floor((body.replace(/=+$/u, '').length * 3) / 4)
    : encodeURIComponent(body).replaceAll(/%../gu, '.').length;

export function outcomeOfMock(
  response: Omit<MockResponse, keyof Pattern>,
  url: string,
): FetchOutcome {
  const { error, status = 200, statusText = '', redirectedTo, body: value = '' } = response;
  if (error !== undefined) return { type: 'error', ...error, delivery: deliveryOfLastHop(error) };
  const isText = typeof value === 'string';
  const body = (isText ? value : JSON.stringify(value)).toWellFormed();
  const isBase64Encoded = isText && response.isBase64Encoded === true;
  const headers = Object.entries(response.headers ?? {}).flatMap(([name, values]) =>
    [values].flat().map((one): [string, string] => [name.toLowerCase(), one]),
  );
  if (!isText && headers.every(([name]) => name !== 'content-type'))
    headers.push(['content-type', 'application/json']);
  return {
    type: 'response',
    status,
    statusText,
    url: redirectedTo ?? url,
    isRedirected: redirectedTo !== undefined,
    headers,
    body,
    isBase64Encoded,
    bytes: sizeOf(body, isBase64Encoded),
    delivery: deliveryOfLastHop({ status }),
  };
}
