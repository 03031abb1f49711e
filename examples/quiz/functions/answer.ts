// POST /rooms/{room}/answer: the first right answer gets three points, and each later one gets one.
// The trigger commits despite a refusal, so that refused requests count against the limit too.
import { isWithinLimit } from '../lib/limit.ts';
import { question, refuse, type Room, type Scores } from '../lib/quiz.ts';
import { readPlayer } from '../lib/session.ts';

export default async function answer(
  room: string,
  n: unknown,
  text: unknown,
  request: EndpointRequest,
  cloud: Cloud,
) {
  const user = await readPlayer(cloud, request, room);
  if (user === undefined) return refuse(403, 'Join first.');
  if (!(await isWithinLimit(cloud, user))) return refuse(429, 'Slow down.');
  const state = await cloud.get<Room>(`room:${room}`);
  if (state?.phase !== 'asking' || state.n !== Number(n))
    return refuse(409, 'That question is closed.');
  if (!(await cloud.putIfAbsent(`answer:${room}:${state.n}:${user}`, true)))
    return refuse(409, 'You have answered.');
  if (String(text).trim() !== question(state.n).right) return { points: 0 };
  const points = (await cloud.putIfAbsent(`first:${room}:${state.n}`, user)) ? 3 : 1;
  await cloud.update<Scores>(`scores:${room}`, (scores = {}) => ({
    ...scores,
    [user]: (scores[user] ?? 0) + points,
  }));
  await cloud.merge(`total:${user}`, cloud.lattice.counter(points));
  return { points };
}
