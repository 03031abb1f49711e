// The first node of the DAG "prize": shows the prize in the room, until the host decides.
import type { Prize } from '../lib/quiz.ts';

export default async function offerPrize(
  room: string,
  winner: string,
  cents: number,
  cloud: Cloud,
) {
  const prize: Prize = { room, winner, cents, id: cloud.invocation.id };
  await cloud.put(`prize:${room}`, { ...prize, status: 'offered' });
  return prize;
}
