// Each night, deletes the rooms that have not changed for a day. A room has fewer than 1,000 keys of a kind.
import type { Room } from '../lib/quiz.ts';

const DAY_MS = 86_400_000;
const ROOMS_PER_RUN = 10;

export default async function cleanUp(cloud: Cloud) {
  const where = { at: { lt: Date.now() - DAY_MS } };
  const { rows } = await cloud.query<Room>({ index: 'rooms', where, limit: ROOMS_PER_RUN });
  for (const { key } of rows) {
    const room = key.slice('room:'.length);
    for (const kind of ['room', 'scores', 'seen', 'prize']) await cloud.delete(`${kind}:${room}`);
    for (const kind of ['seat', 'answer', 'first'])
      for (const name of await cloud.list(`${kind}:${room}:`, { limit: 1_000 }))
        await cloud.delete(name);
  }
  // A further run takes the next rooms, so that no commit grows too large.
  if (rows.length === ROOMS_PER_RUN) await cloud.start('clean-up', {});
  return rows.length;
}
