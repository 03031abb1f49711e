/**
 * Hands the requests of functions to a test's mock, with the values of secrets filled in as a server sends
 * them. Nothing reaches the network.
 */
import type { TestClock } from '@stormglass/control/memory';
import { replacePlaceholders, unsignedPlaceholderOf } from '@stormglass/core';
import type { Secret } from '@stormglass/functions/testing';
import { FetchError, hmacOf, substitute } from '@stormglass/outbound/offline';
import type {
  Outbound,
  OutboundRequest,
  OutboundResponse,
  OutboundResult,
} from '@stormglass/runtime';

// A test may replace the global ones.
const { setTimeout, clearTimeout } = globalThis;

export type MockFetch = (request: Request) => Response | Promise<Response>;

/** A failed assertion in a mock fails the test, even if the function would catch it. */
export function reportAssertion(error: unknown, clock: TestClock): void {
  if (error instanceof Error && error.name === 'AssertionError') clock.fail(error);
}

function requestOf(sent: OutboundRequest, valueOf: (name: string) => string): Request {
  const fill = (_placeholder: string, name: string): string => valueOf(name);
  // A secret may be the whole URL.
  const url = new URL(
    URL.canParse(sent.url) ? sent.url : replacePlaceholders(sent.url, fill).trim(),
  );
  const parts = { path: url.pathname, query: url.search, headers: sent.headers, body: sent.body };
  const { path, query, headers, body } = substitute(parts, fill, () => undefined);
  return new Request(url.origin + path + query, {
    method: sent.method,
    headers: headers.map(([name, value]) => [name, value]),
    body: body === undefined ? null : Buffer.from(body),
  });
}

export function mockOutbound(
  mock: MockFetch | undefined,
  secrets: ReadonlyMap<string, Secret>,
  clock: TestClock,
): Outbound {
  const valueOf = (name: string): string => {
    const secret = secrets.get(name);
    if (secret !== undefined) return secret.value;
    const message = `This test has no secret ${name}. Pass it to testFolder as { secrets: { ${name} } }.`;
    throw new FetchError('secret-not-found', message);
  };
  const ask = async (sent: OutboundRequest): Promise<OutboundResponse> => {
    if (mock === undefined) {
      const message = `This test has no answer to ${sent.method} ${sent.url}. Pass testFolder a fetch.`;
      throw new FetchError('host-not-allowed', message);
    }
    const response: unknown = await mock(requestOf(sent, valueOf));
    if (!(response instanceof Response)) {
      const error = new TypeError(
        `The test's fetch gave no Response for ${sent.method} ${sent.url}.`,
      );
      clock.fail(error);
      throw error;
    }
    const { status, statusText, headers } = response;
    const body = new Uint8Array(await response.arrayBuffer());
    return { status, statusText, body, url: sent.url, isRedirected: false, headers: [...headers] };
  };
  const outcomeOf = async <T>(work: () => T | Promise<T>): Promise<OutboundResult<T>> => {
    try {
      return { ok: true, value: await work() };
    } catch (error) {
      reportAssertion(error, clock);
      const message = error instanceof Error ? error.message : String(error);
      return {
        ok: false,
        code: error instanceof FetchError ? error.code : 'fetch-failed',
        message,
      };
    }
  };
  return {
    send: (_space, request, { timeoutMs, signal }) => {
      const release = clock.hold();
      const timer = setTimeout(release, timeoutMs);
      const end = (): void => {
        clearTimeout(timer);
        release();
      };
      signal?.addEventListener('abort', end);
      return outcomeOf(() => ask(request)).finally(end);
    },
    hmac: (space, request) =>
      outcomeOf(() => ({
        hex: hmacOf(request, valueOf, (name) => unsignedPlaceholderOf(space, name)),
      })),
  };
}
