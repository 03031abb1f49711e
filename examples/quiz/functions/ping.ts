// POST /rooms/{room}/ping: records that the player is still there. A merge never conflicts.
import { refuse } from '../lib/quiz.ts';
import { readPlayer } from '../lib/session.ts';

export default async function ping(room: string, request: EndpointRequest, cloud: Cloud) {
  const user = await readPlayer(cloud, request, room);
  if (user === undefined) return refuse(403, 'Join first.');
  await cloud.merge(`seen:${room}`, cloud.lattice.map({ [user]: Date.now() }));
  return { statusCode: 204 };
}
