/**
 * Lets the functions of this machine use the server's `Outbound`. Between processes a body is text, so
 * bytes that are not UTF-8 travel as base64.
 */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { deliveryOfLastHop, type InvocationId } from '@stormglass/core';
import type {
  FetchOutcome,
  FetchRequest,
  FetchService,
  Gateway,
  OpenResponse,
  Outbound,
  OutboundLimits,
  OutboundResponse,
  OutboundResult,
} from '@stormglass/runtime';
import { ReadAhead } from './read-ahead.ts';

function outcomeOf(result: OutboundResult<OutboundResponse>): FetchOutcome {
  if (!result.ok) {
    const { code, message, delivery = deliveryOfLastHop({ code }) } = result;
    return { type: 'error', code, message, delivery };
  }
  const { status, statusText, url, isRedirected, delivery, headers, body } = result.value;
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
    delivery: delivery ?? deliveryOfLastHop({ status }),
  };
}

/** The outcome of a response without its body, or with a part of that. */
function streamedOutcomeOf(response: OutboundResponse, bytes = response.body.length): FetchOutcome {
  const outcome = outcomeOf({ ok: true, value: response });
  return outcome.type === 'error' ? outcome : { ...outcome, bytes, isStreamed: true };
}

/** Resolves at the body's end. `open` gets the response immediately if it streams. */
async function follow(
  sent: OutboundResult<OutboundResponse>,
  limits: OutboundLimits,
  aborter: AbortController,
  open: (response: OpenResponse) => void,
): Promise<FetchOutcome> {
  if (!sent.ok || sent.value.next === undefined) return outcomeOf(sent);
  const head = sent.value;
  const ahead = new ReadAhead(sent.value.next, limits);
  const drain = (): void => ahead.drain();
  aborter.signal.addEventListener('abort', drain);
  const read = async (): Promise<FetchOutcome | undefined> => {
    const body = await ahead.read();
    return body && streamedOutcomeOf({ ...head, url: '', headers: [], body });
  };
  open({ head: streamedOutcomeOf(head), read, drain });
  const ended = await ahead.ended;
  if (!ended.ok) {
    aborter.abort();
    return outcomeOf({ ...ended, delivery: head.delivery });
  }
  const { body, bytes } = ended.value;
  return body ? outcomeOf({ ok: true, value: { ...head, body } }) : streamedOutcomeOf(head, bytes);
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
  { client }: { readonly client: { readonly outbound: Pick<Gateway['outbound'], 'connect'> } },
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
      const { promise: opened, resolve } = Promise.withResolvers<OpenResponse>();
      const outcome = sent.then((result) => follow(result, limits, aborter, resolve));
      return { outcome, opened, abort: () => aborter.abort() };
    },
    resumeUrl,
    isHarmless: outbound.isHarmless,
    hmac: async (space, request) => {
      const result = await outbound.hmac(space, request);
      return result.ok
        ? { type: 'hmac', ...result.value }
        : { type: 'error', code: result.code, message: result.message };
    },
  });
}
