// The last node of the DAG "prize". The request's key is the prize's id, so no retry pays twice.
import type { Prize } from '../lib/quiz.ts';

export default async function payPrize(prize: Prize, cloud: Cloud) {
  const response = await fetch(`${process.env.GIFT_URL}/cards`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${cloud.secret('GIFT_KEY')}`,
      'idempotency-key': `prize-${prize.id}`,
    },
    body: JSON.stringify(prize),
  });
  if (!response.ok) throw new Error(`The gift service answered ${response.status}.`);
  await cloud.put(`prize:${prize.room}`, { ...prize, status: 'paid' });
}
