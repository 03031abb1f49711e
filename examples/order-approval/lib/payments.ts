import { refusal } from './order.ts';

/** The service acts once for a key, and the call has the same key in every attempt and every retry. */
export async function sendOnce(cloud: Cloud, path: string, body: object): Promise<{ id: string }> {
  const response = await fetch(`${process.env['PAY_URL']}${path}`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${cloud.secret('PAY_KEY')}`,
      'content-type': 'application/json',
      'idempotency-key': cloud.invocation.key,
    },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(5_000),
  });
  if (response.ok) return response.json();
  if (response.status === 402) throw refusal('card-declined', 'The card was declined.');
  throw new Error(`The payment service answered ${response.status}.`);
}
