/**
 * A function's side of the service that counts. Like a payment library, it adds a header that is new each
 * time.
 */
import { callId, callKey, type ScriptRun } from './script.ts';

export const PAYMENTS_URL = 'https://pay.example/charges';
export const KEY_HEADER = 'idempotency-key';
export const NONCE_HEADER = 'x-nonce';

/** A call pays at most once. */
export function* pay(body: unknown): ScriptRun<void> {
  const headers: [string, string][] = [
    [KEY_HEADER, yield* callKey()],
    [NONCE_HEADER, yield* callId()],
  ];
  const head = { method: 'POST', url: PAYMENTS_URL, headers, redirect: 'follow' } as const;
  yield {
    type: 'fetch',
    id: 0,
    request: { ...head, body: JSON.stringify(body), isBase64Encoded: false },
  };
}
