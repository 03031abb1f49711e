/**
 * Decides what happens to each request of a dry run with a hold: it gets a mock or a recorded response, is
 * held back, or is sent.
 */
import { nodePathOf } from '@stormglass/core';
import type { Hold, NotSent } from '../protocol/values/hold.ts';
import {
  type FetchOutcome,
  type FetchRequest,
  isSafeRequest,
} from '../protocol/values/outbound.ts';
import { mocksFor } from './mock-responses.ts';

interface Asked {
  readonly node: string;
  readonly request: FetchRequest;
  /** Names the request in every attempt, and in every run that makes it again. */
  readonly key: string;
  readonly digest: string;
  /** The number of equal requests that the call has made before. */
  readonly earlier: number;
}

const HELD: FetchOutcome = {
  type: 'error',
  code: 'request-held',
  message: 'The dry run did not send this request.',
  delivery: 'not-sent',
};

const inTurn = <T>(all: readonly T[], earlier: number): T | undefined => all[earlier] ?? all.at(-1);

/**
 * Returns a substitute for the response, or `undefined` if the request should be sent.
 * @param hasSent whether the run has already sent an unsafe request, or may have
 */
export function answerInPlace(
  { mocks, recorded, send }: Hold,
  { node, request, key, digest, earlier }: Asked,
  hasSent: boolean,
): { readonly notSent: NotSent; readonly outcome: FetchOutcome } | undefined {
  if (!hasSent && send === key) return undefined;
  const { method, url } = request;
  const mock = inTurn(mocksFor(mocks, { node: nodePathOf(node), method, url }), earlier)?.outcome;
  const known = mock ?? inTurn(recorded.get(digest) ?? [], earlier);
  if (known !== undefined) {
    const outcome = known.type === 'response' && !known.isRedirected ? { ...known, url } : known;
    return { notSent: mock === undefined ? 'recorded' : 'mocked', outcome };
  }
  if (isSafeRequest(request) || (!hasSent && send === `next:${node}`)) return undefined;
  return { notSent: 'held', outcome: HELD };
}
