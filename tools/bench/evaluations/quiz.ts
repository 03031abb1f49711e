/** A live quiz: the server's CPU time for a request, when a room's players share and watch a few keys. */
import type { ChildServer } from '../harness/child-server.ts';
import type { Context } from '../harness/context.ts';
import type { Benchmark, Result } from '../harness/benchmark.ts';
import { quantile } from '../harness/measure.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { figure, ratio } from '../report/wording.ts';
import { PLAYERS, playGame, QUESTIONS, REQUESTS_PER_GAME, signInPlayers } from './quiz-game.ts';
import { connectPlayers } from './quiz-player.ts';
import { deployQuiz, startGiftService } from './quiz-service.ts';

const OWN = 'Stormglass';
const OBJECTS = 'Durable Objects';
const ROOMS = 2;
const LOADS = [
  { load: 'Paced', thinkMs: 400 },
  { load: 'In bursts', thinkMs: 0 },
] as const;

const plans = { quick: { warmUps: 2, rounds: 1 }, whole: { warmUps: 10, rounds: 5 } };

const medianOf = (values: readonly number[]): number =>
  quantile(
    values.toSorted((a, b) => a - b),
    0.5,
  );

const cpuMsOf = (server: ChildServer): number =>
  server.processes().reduce((sum, pid) => sum + cpuNs(pid), 0) / 1e6;

async function run(context: Context): Promise<Result> {
  const { warmUps, rounds } = context.quick ? plans.quick : plans.whole;
  const gifts = await startGiftService();
  context.defer(gifts.close);
  const enter = async (name: string, server: ChildServer, url: string) => {
    const http = connectPlayers(url);
    context.defer(() => http.destroy());
    const rooms = await Promise.all(Array.from({ length: ROOMS }, () => signInPlayers(http)));
    const play = async (thinkMs: number) => {
      const beforeMs = cpuMsOf(server);
      const waits = await Promise.all(rooms.map((room) => playGame(room, { gifts, thinkMs })));
      const cpuMs = (cpuMsOf(server) - beforeMs) / (ROOMS * REQUESTS_PER_GAME);
      return { cpuMs, waitsMs: waits.flat() };
    };
    return { name, play };
  };
  const own = await context.stormglass();
  const entrants = [await enter(OWN, own, await deployQuiz(own.url, gifts))];
  const twin = await context.contestant(OBJECTS, 'workerd-quiz', { GIFT_HOST: gifts.host });
  const twinEntrant =
    twin && (await context.attempt(OBJECTS, () => enter(OBJECTS, twin, twin.url)));
  if (twinEntrant) entrants.push(twinEntrant);

  context.progress(`Warming up with ${warmUps} rounds`);
  await context.inTurns(entrants, warmUps, ({ play }) => play(0));
  context.progress('Playing paced and in bursts, in turns');
  const cases = LOADS.flatMap((load) => entrants.map((entrant) => ({ ...load, ...entrant })));
  const turns = await context.inTurns(cases, rounds, ({ play, thinkMs }) => play(thinkMs));
  const rows = Array.from(turns, ([{ name, load }, taken]) => ({
    name,
    load,
    cpuMs: medianOf(taken.map(({ cpuMs }) => cpuMs)),
    answerMs: medianOf(taken.flatMap(({ waitsMs }) => waitsMs)),
  }));
  const ownCpuMs = (load: string): number =>
    rows.find((row) => row.name === OWN && row.load === load)?.cpuMs ?? Number.NaN;
  return {
    workload:
      `${ROOMS} rooms of ${PLAYERS} players each play ${QUESTIONS} questions of the example quiz. Each player has a signed cookie, ` +
      'watches the board and sends heartbeats. Paced players answer within 400 ms, and in a burst all answer together. ' +
      `Every board, first answer and prize is checked. The warm-up has ${figure(warmUps * ROOMS * REQUESTS_PER_GAME)} requests.`,
    tables: [
      {
        head: ['Load and server', 'CPU ms a request', `${OWN} ÷ it`, 'Median ms for an answer'],
        rows: rows.map(({ name, load, cpuMs, answerMs }) => [
          `${load}, ${name}`,
          figure(cpuMs),
          name === OWN ? '' : ratio(ownCpuMs(load), cpuMs),
          figure(answerMs),
        ]),
      },
    ],
    plots: [
      {
        kind: 'counts',
        title: "The server's CPU time for a request of the quiz",
        unit: 'ms',
        counts: rows.map(({ name, load, cpuMs }) => ({ name, group: load, count: cpuMs })),
      },
    ],
    differences: [
      "A room's Durable Object has its code and its data in one thread, so nothing conflicts. Stormglass runs a room's requests on any worker, at serializable, and takes a lock for the board.",
      "Both save answers and points before they reply. The twin keeps presence and the players' limit in memory, records no trace, and ignores Idempotency-Key. Stormglass saves all four.",
      "The CPU time is that of all the server's processes and threads, from Linux's /proc.",
    ],
  };
}

export const quiz: Benchmark = { name: 'quiz', title: 'A live quiz', run };
