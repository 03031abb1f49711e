// GET /rooms/{room}/live: the server sends these keys now, and after each change.
import { refuse } from '../lib/quiz.ts';
import { readPlayer } from '../lib/session.ts';

export default async function live(room: string, request: EndpointRequest, cloud: Cloud) {
  if ((await readPlayer(cloud, request, room)) === undefined) return refuse(403, 'Join first.');
  await cloud.watch([`room:${room}`, `scores:${room}`, `seen:${room}`, `prize:${room}`]);
  return null;
}
