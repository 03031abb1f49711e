/**
 * One game of the quiz, judged by what its players saw. It has a fixed number of requests, so a slow server
 * gets no easier work.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Dispatcher } from 'undici';
import { waitUntil } from '../harness/child-server.ts';
import { QuizPlayer } from './quiz-player.ts';
import type { GiftService } from './quiz-service.ts';

export const PLAYERS = 25;
export const QUESTIONS = 6;
/** Each player joins, watches, answers and pings twice. The host asks, finishes and approves. */
export const REQUESTS_PER_GAME = PLAYERS * (2 + QUESTIONS + 2) + QUESTIONS + 2;

const PAGE_WAIT_MS = 90_000;
/** Keeps a player under the limit of five answers a second. */
const QUESTION_MS_MIN = 210;

export async function signInPlayers(http: Dispatcher): Promise<QuizPlayer[]> {
  const players = Array.from({ length: PLAYERS }, () => new QuizPlayer(http));
  await Promise.all(players.map((player) => player.signIn()));
  return players;
}

interface GameOptions {
  readonly gifts: GiftService;
  /** The players spread their requests over this time. With 0 they all send together. */
  readonly thinkMs: number;
  /** Called as the players begin to answer question `n`. The game waits for it before the next question. */
  readonly onQuestion?: (n: number) => Promise<void>;
}

/** Resolves to the milliseconds that each answer took. Throws if any player saw something wrong. */
export async function playGame(players: readonly QuizPlayer[], options: GameOptions) {
  const { gifts, thinkMs, onQuestion } = options;
  const [host, ...guests] = players;
  if (host === undefined) throw new Error('A game needs players.');
  const room = `r${randomUUID().slice(0, 8)}`;
  const base = `/rooms/${room}`;
  const think = (seat: number, salt: number) =>
    sleep((thinkMs * ((7 * seat + 11 * salt) % PLAYERS)) / PLAYERS);
  const allSee = (what: string, kind: string, isRight: (data: string) => boolean) =>
    waitUntil(what, PAGE_WAIT_MS, () =>
      players.every(({ page }) => isRight(page.get(kind) ?? '{}')),
    );
  const board = Object.fromEntries(players.map(({ name }) => [name, 0]));
  const waitsMs: number[] = [];

  async function answer(player: QuizPlayer, seat: number, n: number): Promise<number> {
    const isPinging = (seat + n) % 3 === 0;
    const ping = isPinging && think(seat, n + 1).then(() => player.post(`${base}/ping`));
    const reply = async (): Promise<number> => {
      await think(seat, n);
      const beganMs = performance.now();
      const text = (seat + 2 * n) % 5 === 0 ? '0' : String(7 * n);
      const { points }: { points: number } = JSON.parse(
        await player.post(`${base}/answer`, { n, text }),
      );
      waitsMs.push(performance.now() - beganMs);
      board[player.name] = (board[player.name] ?? 0) + points;
      return points;
    };
    const [points] = await Promise.all([reply(), ping, sleep(QUESTION_MS_MIN)]);
    return points;
  }

  await host.post(`${base}/join`);
  await Promise.all(
    guests.map((guest, seat) => think(seat, 0).then(() => guest.post(`${base}/join`))),
  );
  const leaving = new AbortController();
  const watching = players.map((player) => player.watch(`${base}/live`, leaving.signal));
  try {
    for (let n = 1; n <= QUESTIONS; n += 1) {
      await host.post(`${base}/host/next`);
      await allSee(`question ${n}`, 'room', (data) => data.includes(`"n":${n},`));
      const answers = Promise.all(players.map((player, seat) => answer(player, seat, n)));
      const [points] = await Promise.all([answers, onQuestion?.(n)]);
      const firsts = points.filter((got) => got === 3).length;
      if (firsts !== 1) throw new Error(`Question ${n} had ${firsts} first answers.`);
    }
    await allSee('the exact board', 'scores', (data) =>
      isDeepStrictEqual(JSON.parse(data).value, board),
    );
    await host.post(`${base}/host/finish`);
    await allSee('the offer of the prize', 'prize', (data) => data.includes('"offered"'));
    await host.post(`${base}/host/approve`, { ok: true });
    await allSee('the paid prize', 'prize', (data) => data.includes('"paid"'));
  } finally {
    leaving.abort();
    await Promise.all(watching);
  }
  const paid = [...gifts.cards.values()].flatMap((card) => (card.room === room ? card.cents : []));
  const owed = 10 * Math.max(...Object.values(board));
  if (!isDeepStrictEqual(paid, [owed]))
    throw new Error(`The prize of ${owed} cents was paid as [${paid.join(', ')}].`);
  return waitsMs;
}
