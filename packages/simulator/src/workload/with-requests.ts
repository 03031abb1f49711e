/**
 * Gives a drawn scenario clients' requests for keys: reads right after answers, conditional puts beside the
 * functions' writes, and writes and reads that meet compactions and faults.
 */
import type { Key } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { type ClientStep, faultsOf, type Scenario, SERVER_MACHINE } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { additionsIn, COUNTER, keysWrittenBy, plansOf, REUSED } from './drawn-plan.ts';

/** A read collects from replicas, which would hide the faults of gossip. So some seeds have none. */
const SHARE = 0.7;
/** The keys that every workload's functions put. */
const SHARED: readonly Key[] = ['a', 'b'];
/** No function writes these keys, so a put that is lost there stays lost. */
const OWN: readonly Key[] = ['own-1', 'own-2', 'own-3'];
/** Each start gets two clients, and on average this many of all faults get one. */
const FAULTS_MET = 1.5;
const WATCHED_SHARE = 0.25;

/** Draws from a stream of its own. Call it last, since it aims at the scenario's faults and compactions. */
export function withRequests(seed: string, scenario: Scenario): Scenario {
  const random = seededRandom(`${seed}/requests`);
  const moments = faultsOf(scenario).flatMap((fault) => {
    const when = 'when' in fault ? fault.when : fault;
    const isStart =
      fault.kind === 'compaction' || ('machine' in fault && fault.machine === SERVER_MACHINE);
    return 'atMs' in when ? [{ atMs: when.atMs, isStart }] : [];
  });
  const starts = moments.filter(({ isStart }) => isStart);
  if (!drawChance(random, SHARE) && starts.length === 0) return scenario;
  const met = moments.filter(() => drawChance(random, FAULTS_MET / moments.length));
  const visitors = [...starts, ...starts, ...met].map(({ atMs }, index) =>
    drawVisitor(random.fork(`visitor ${index}`), `visit ${index}`, atMs),
  );
  const clients = scenario.clients.map((steps, client) => {
    const own = random.fork(`client ${client}`);
    return steps.flatMap((step, index) => withNeighbours(own, step, `${client}.${index}`));
  });
  const watching = random.fork('watcher');
  const watchers = drawChance(watching, WATCHED_SHARE) ? [drawWatcher(watching, moments)] : [];
  // A watcher takes a visitor's place, so that a schedule costs no more.
  return { ...scenario, clients: [...clients, ...visitors.slice(watchers.length), ...watchers] };
}

/** Watches from the start, until after one of the faults. */
function drawWatcher(
  random: Random,
  moments: readonly { readonly atMs: number }[],
): readonly ClientStep[] {
  const { atMs } = drawOne(random, [{ atMs: 0 }, ...moments]);
  const durationMs = atMs + drawInteger(random, { min: 50, max: 300 });
  return [{ do: 'watch-key', key: drawOne(random, [...SHARED, COUNTER, REUSED]), durationMs }];
}

function keysOf(step: ClientStep): readonly Key[] {
  if (step.do === 'put' || step.do === 'race') return [step.key];
  return plansOf(step).flatMap((plan) => [
    ...keysWrittenBy(plan),
    ...(additionsIn(plan) > 0 ? [COUNTER] : []),
  ]);
}

const drawRead = (random: Random, key: Key): ClientStep =>
  drawChance(random, 0.25)
    ? { do: 'scan', limit: drawOne(random, [3, 100, 100]) }
    : { do: 'get', key };

/** A race follows a write of its key, since other clients' commits of that key are then in progress too. */
function withNeighbours(random: Random, step: ClientStep, label: string): readonly ClientStep[] {
  const keys = keysOf(step);
  if (keys.length === 0 || !drawChance(random, step.do === 'race' ? 1 : 0.5)) return [step];
  const key = drawOne(random, keys);
  const read = drawRead(random, key);
  if (![...SHARED, REUSED].includes(key) || !drawChance(random, 0.4)) return [step, read];
  const values = [`left after ${label}`, `right after ${label}`];
  const isIdempotent = drawChance(random, 0.3);
  const write: ClientStep =
    key === REUSED
      ? { do: 'put', key, value: `put after ${label}`, isIdempotent }
      : { do: 'race', key, values, isIdempotent };
  return [step, write, read];
}

/** Writes just before `atMs`, and keeps writing and reading while the fault or the compaction lasts. */
function drawVisitor(random: Random, label: string, atMs: number): readonly ClientStep[] {
  const durationMs = Math.max(0, atMs - drawInteger(random, { min: 0, max: 20 }));
  const isReader = drawChance(random, 0.5);
  const pauseMsMax = drawOne(random, [2, 6, 20]);
  const rounds = Array.from({ length: isReader ? 12 : 4 }, (_, round): readonly ClientStep[] => {
    const key = drawOne(random, [...OWN, ...SHARED]);
    const pause = {
      do: 'wait',
      durationMs: drawInteger(random, { min: 1, max: pauseMsMax }),
    } as const;
    if (isReader) return [drawRead(random, drawOne(random, [key, COUNTER])), pause];
    const [value, isIdempotent] = [`${label}.${round}`, drawChance(random, 0.3)];
    const write = drawOne<ClientStep>(random, [
      { do: 'put', key, value, isIdempotent },
      { do: 'put', key, value, isIdempotent },
      { do: 'race', key, values: [`left ${value}`, `right ${value}`], isIdempotent },
      { do: 'delete', key, isIdempotent },
    ]);
    return [write, drawRead(random, key), pause];
  });
  return [{ do: 'wait', durationMs, isFromStart: true }, ...rounds.flat()];
}
