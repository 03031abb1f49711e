// POST /rooms/{room}/join: takes a seat. The first player opens the room, and is its host.
import { isName, refuse, type Room, type Scores, SEATS } from '../lib/quiz.ts';
import { readUser } from '../lib/session.ts';

export default async function join(room: string, request: EndpointRequest, cloud: Cloud) {
  const user = await readUser(cloud, request);
  if (user === undefined) return refuse(401, 'Sign in first, with a name that is free.');
  if (!isName(room)) return refuse(400, 'Choose a room of 2 to 20 letters or digits.');
  const opened: Room = { host: user, phase: 'lobby', n: 0, at: Date.now() };
  await cloud.putIfAbsent(`room:${room}`, opened);
  const { host } = (await cloud.get<Room>(`room:${room}`)) ?? opened;
  const scores = (await cloud.get<Scores>(`scores:${room}`)) ?? {};
  if (Object.hasOwn(scores, user)) return { user, host };
  if (Object.keys(scores).length >= SEATS) return refuse(409, 'The room is full.');
  await cloud.put(`scores:${room}`, { ...scores, [user]: 0 });
  // Other requests check this key, and so do not conflict with each change of the board.
  await cloud.put(`seat:${room}:${user}`, true);
  return { user, host };
}
