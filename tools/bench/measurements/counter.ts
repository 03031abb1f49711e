/**
 * `npm run bench -- counter`: `cloud.update` of one key, with 1 and 32 clients,
 * beside PostgreSQL and Durable Objects. The sides take turns, and every count is checked.
 *
 *     npm run bench -- counter --against FOLDER   also beside another checkout; may be repeated
 *     npm run bench -- counter --level causal
 *     npm run bench -- counter --warm-up 10000 --rounds 9
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { allLevels, type ConsistencyLevel, DEFAULT_LEVEL } from '@stormglass/core';
import { ApiClient } from '../harness/api-client.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { reasonOf } from '../harness/context.ts';
import { quantile } from '../harness/measure.ts';
import { startContestant, startStormglass } from '../harness/servers.ts';
import { untilTaken } from '../harness/until-taken.ts';
import { callBatch, FIRST_CALLS, WARM_UP_CALLS, warmUp, type WarmUp } from '../harness/warm-up.ts';
import { ratio } from '../report/wording.ts';

const SOURCE =
  'export default async (name, cloud) => cloud.update(`visits:${name}`, (count = 0) => count + 1)';
const PEERS = { postgres: 'PostgreSQL', workerd: 'Durable Objects' } as const;
const CROWD: WarmUp = { clients: 32, calls: 1_000 };
const LOADS: readonly WarmUp[] = [CROWD, { clients: 1, calls: 200 }];

/** One round, or the medians of several. */
interface Round {
  readonly callsPerSecond: number;
  readonly attempts: number;
}

export interface CounterFigures {
  readonly warmUpCalls: number;
  /** The most clients come first. */
  readonly loads: readonly {
    readonly clients: number;
    readonly own: Round;
    readonly peers: readonly { readonly name: string; readonly callsPerSecond: number }[];
  }[];
  /** A sentence for each peer that could not take part. */
  readonly leftOut: readonly string[];
}

interface Side {
  readonly name: string;
  readonly server: ChildServer;
  readonly api: ApiClient;
  /** The calls that it has answered. */
  count: number;
}

const sideOf = (name: string, server: ChildServer): Side => ({
  name,
  server,
  api: new ApiClient(server.url),
  count: 0,
});

async function stormglassSide(checkout?: string): Promise<Side> {
  const side = sideOf(
    checkout ?? 'Stormglass',
    await startStormglass(checkout && resolve(checkout)),
  );
  await side.api.putFunction('visit', SOURCE);
  return side;
}

/** Throws unless the answers are exactly the next numbers. */
async function play(side: Side, load: WarmUp, consistency: ConsistencyLevel): Promise<Round> {
  const counts: number[] = [];
  let attempts = 0;
  const startMs = performance.now();
  await callBatch(load, async () => {
    const answer = await untilTaken(() =>
      side.api.invokeFunction('visit', { name: 'ada' }, { consistency }),
    );
    counts.push(Number(answer.result));
    attempts += answer.attempts;
  });
  const seconds = (performance.now() - startMs) / 1_000;
  if (counts.toSorted((a, b) => a - b).some((count, at) => count !== side.count + at + 1))
    throw new Error(`${side.name} has lost or repeated an update.`);
  side.count += load.calls;
  return { callsPerSecond: load.calls / seconds, attempts: attempts / load.calls };
}

function medianOf(rounds: readonly Round[] = []): Round {
  const of = (field: keyof Round): number =>
    quantile(
      rounds.map((round) => round[field]).toSorted((a, b) => a - b),
      0.5,
    );
  return { callsPerSecond: of('callsPerSecond'), attempts: of('attempts') };
}

function settingsOf(args: readonly string[]) {
  const { values } = parseArgs({
    args: [...args],
    options: {
      'warm-up': { type: 'string', default: String(WARM_UP_CALLS.small) },
      rounds: { type: 'string', default: '5' },
      level: { type: 'string', default: DEFAULT_LEVEL },
      against: { type: 'string', multiple: true, default: [] },
    },
  });
  const [warmUpCalls, rounds] = [Number(values['warm-up']), Number(values.rounds)];
  if (![warmUpCalls, rounds].every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--warm-up and --rounds take whole numbers above 0.');
  const level = allLevels.find((candidate) => candidate === values.level);
  if (level === undefined) throw new Error(`The levels are ${allLevels.join(', ')}.`);
  return { warmUpCalls, rounds, level, against: values.against };
}

export async function measureCounter(args: readonly string[] = []): Promise<CounterFigures> {
  const { warmUpCalls, rounds, level, against } = settingsOf(args);
  const own = await stormglassSide();
  const peers: Side[] = [];
  const leftOut: string[] = [];
  for (const file of ['postgres', 'workerd'] as const) {
    await startContestant(file).then(
      (server) => peers.push(sideOf(PEERS[file], server)),
      (error: unknown) => leftOut.push(`${PEERS[file]} is left out: ${reasonOf(error)}`),
    );
  }
  for (const sentence of leftOut) console.log(sentence);
  const sides = [own, ...peers];
  for (const checkout of against) sides.push(await stormglassSide(checkout));
  // A lone client takes other paths than a crowd, which waits in the key's queue.
  const alone = { clients: 1, calls: Math.min(warmUpCalls, FIRST_CALLS) };
  for (const plan of [alone, { ...CROWD, calls: warmUpCalls - alone.calls }]) {
    if (plan.calls > 0) await warmUp(sides, plan, (side, batch) => play(side, batch, level));
  }
  const loads: CounterFigures['loads'][number][] = [];
  for (const load of LOADS) {
    const taken = new Map(sides.map((side): [Side, Round[]] => [side, []]));
    for (let round = 0; round < rounds; round += 1)
      for (const [side, ofSide] of taken) ofSide.push(await play(side, load, level));
    const rateOf = (side: Side): number => medianOf(taken.get(side)).callsPerSecond;
    const figures = medianOf(taken.get(own));
    console.log(`Clients: ${load.clients}; attempts a call: ${figures.attempts.toFixed(2)}`);
    for (const side of sides) {
      const beside = side === own ? '' : `; Stormglass ÷ that: ${ratio(rateOf(own), rateOf(side))}`;
      console.log(`  ${side.name}: ${rateOf(side).toFixed(0)} calls a second${beside}`);
    }
    const ofPeers = peers.map((side) => ({ name: side.name, callsPerSecond: rateOf(side) }));
    loads.push({ clients: load.clients, own: figures, peers: ofPeers });
  }
  await Promise.all(sides.flatMap(({ api, server }) => [api.close(), server.dispose()]));
  return { warmUpCalls, loads, leftOut };
}
