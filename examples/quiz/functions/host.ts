// POST /rooms/{room}/host/{action}: the host asks the next question, finishes, or approves the prize.
import { isName, question, QUESTIONS_MAX, refuse, type Room, type Scores } from '../lib/quiz.ts';
import { readUser } from '../lib/session.ts';

export default async function host(
  room: string,
  action: string,
  request: EndpointRequest,
  cloud: Cloud,
  ok: unknown = false,
) {
  const user = await readUser(cloud, request);
  const state = isName(room) ? await cloud.get<Room>(`room:${room}`) : undefined;
  if (!state || state.host !== user) return refuse(403, 'Only the host may do that.');
  if (action === 'approve') {
    const prize = await cloud.get<{ status: string }>(`prize:${room}`);
    if (prize?.status !== 'offered') return refuse(409, 'No prize is waiting.');
    await cloud.put(`prize:${room}`, { ...prize, status: ok === true ? 'approved' : 'declined' });
    await cloud.resume({ dag: 'prize', name: room }, 'approve', { ok: ok === true });
    return { statusCode: 204 };
  }
  if (action !== 'next' && action !== 'finish') return refuse(404, 'There is no such action.');
  if (state.phase === 'over') return refuse(409, 'The quiz is over.');
  let change: Partial<Room>;
  if (action === 'next') {
    if (state.n >= QUESTIONS_MAX) return refuse(409, 'That was the last question.');
    change = { phase: 'asking', n: state.n + 1, text: question(state.n + 1).text };
  } else {
    const scores = Object.entries((await cloud.get<Scores>(`scores:${room}`)) ?? {});
    const [winner, points] = scores.toSorted((a, b) => b[1] - a[1])[0] ?? [state.host, 0];
    await cloud.start('prize', { room, winner, cents: 10 * points });
    change = { phase: 'over', winner };
  }
  const changed = { ...state, ...change, at: Date.now() };
  await cloud.put(`room:${room}`, changed);
  return changed;
}
