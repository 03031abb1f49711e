/**
 * Lets the functions of this machine use the server's `Outbound`. Between processes a body is text, so
 * bytes that are not UTF-8 travel as base64.
 */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import type { InvocationId } from '@stormglass/core';
import type { FetchService } from '@stormglass/runtime';
import type {
  FetchOutcome,
  FetchRequest,
  Outbound,
  OutboundResponse,
  OutboundResult,
} from '@stormglass/runtime';
import type { Cluster } from '../cluster/cluster.ts';

function outcomeOf(result: OutboundResult<OutboundResponse>): FetchOutcome {
  if (!result.ok) return { type: 'error', code: result.code, message: result.message };
  const { status, statusText, url, isRedirected, headers, body } = result.value;
  const bytes = Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  const isBase64Encoded = !isUtf8(bytes);
  return {
    type: 'response',
    status,
    statusText,
    url,
    isRedirected,
    headers: headers.map(([name, value]) => [name, value]),
    body: bytes.toString(isBase64Encoded ? 'base64' : 'utf8'),
    isBase64Encoded,
    bytes: bytes.length,
  };
}

function digest(request: FetchRequest, boundary?: string): string {
  const { method, url, headers, redirect, isBase64Encoded, body = '' } = request;
  const parts =
    boundary === undefined
      ? body
      : (isBase64Encoded ? Buffer.from(body, 'base64').toString('latin1') : body).replaceAll(
          `--${boundary}`,
          '--',
        );
  return createHash('sha256')
    .update(JSON.stringify([method, url, headers, redirect, isBase64Encoded]))
    .update(parts)
    .digest('base64url');
}

/** A function that sends a `traceparent` of its own keeps it. */
const inTrace = (
  headers: FetchRequest['headers'],
  traceparent: string | undefined,
): FetchRequest['headers'] =>
  traceparent === undefined || headers.some(([name]) => name.toLowerCase() === 'traceparent')
    ? headers
    : [...headers, ['traceparent', traceparent]];

/** Call it before any run starts in this process. A later call replaces an earlier one. */
export function connectOutbound(
  {
    client,
  }: { readonly client: { readonly outbound: Pick<Cluster['client']['outbound'], 'connect'> } },
  outbound: Outbound,
  traceparentOf?: (invocation: InvocationId) => string | undefined,
  resumeUrl?: FetchService['resumeUrl'],
): void {
  client.outbound.connect({
    digest,
    send: ({ space, invocation }, { body, isBase64Encoded, ...head }, limits) => {
      const aborter = new AbortController();
      const sent = outbound.send(
        space,
        {
          ...head,
          headers: inTrace(head.headers, traceparentOf?.(invocation)),
          body: isBase64Encoded ? Buffer.from(body ?? '', 'base64') : body,
        },
        { ...limits, signal: aborter.signal },
      );
      return { outcome: sent.then(outcomeOf), abort: () => aborter.abort() };
    },
    resumeUrl,
    hmac: async (space, request) => {
      const result = await outbound.hmac(space, request);
      return result.ok
        ? { type: 'hmac', hex: result.value }
        : { type: 'error', code: result.code, message: result.message };
    },
  });
}
