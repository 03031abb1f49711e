/**
 * A function's side of the service that counts. Like a payment library, it adds a header that is new each
 * time.
 */
import { callId, callKey, type ScriptRun } from './script.ts';

export const PAYMENTS_URL = 'https://pay.example/charges';
/** Followed by the name of a step, whose family of runs bills its customers there. */
export const BILLS_URL = 'https://pay.example/bills/';
export const KEY_HEADER = 'idempotency-key';
export const NONCE_HEADER = 'x-nonce';

/** A call pays at most once. */
export function* pay(body: unknown, url = PAYMENTS_URL): ScriptRun<void> {
  const headers: [string, string][] = [
    [KEY_HEADER, yield* callKey()],
    [NONCE_HEADER, yield* callId()],
  ];
  const head = { method: 'POST', url, headers, redirect: 'follow' } as const;
  yield {
    type: 'fetch',
    id: 0,
    hasReadKey: true,
    request: { ...head, body: JSON.stringify(body), isBase64Encoded: false },
  };
}
