// Drawn scenarios with all faults: the events are enough to follow every version that was read.
import { isTaken, type RuntimeEvent } from '@stormglass/contract';
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import { drawScenario } from '../workload/workload.ts';

const SEEDS = 12;

type Read = Extract<RuntimeEvent, { kind: 'cache.read' }>;

function hasClearSource({ held, version }: Read): boolean {
  const taken = held.filter(isTaken);
  if (taken.length === 1) return taken[0]?.verdict === 'served';
  // A count of 0 names none of that writer's versions.
  const isBrought = ([writer, count]: [string, number]): boolean =>
    count === 0 || taken.some((candidate) => candidate.version?.[writer] === count);
  return taken.length > 1 && Object.entries(version).every(isBrought);
}

const isLiveHit = ({ held, commitsAfter }: Read): boolean =>
  commitsAfter === undefined &&
  held.some(({ source, verdict }) => source === 'local' && verdict === 'served');

function hitsWithoutUpdate(events: readonly RuntimeEvent[]): readonly Read[] {
  const arrived = new Set<string>();
  const hits: Read[] = [];
  for (const event of events) {
    if (event.kind !== 'cache.update' && event.kind !== 'cache.read') continue;
    const dots = Object.entries(event.version).map((dot) =>
      [event.worker, event.key, ...dot].join(' '),
    );
    if (event.kind === 'cache.update') for (const dot of dots) arrived.add(dot);
    else if (isLiveHit(event) && !dots.every((dot) => arrived.has(dot))) hits.push(event);
  }
  return hits;
}

test.each(allLevels)('[EVT1] [EVT2] at %s every read has a source', async (level) => {
  let hits = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const run = await runSimulation(`${seed}`, drawScenario(`${seed}`, level), {
      isStrict: false,
    });
    const events = run.events.map(({ event }) => event);
    const reads = events.filter((event) => event.kind === 'cache.read');
    expect(
      reads.filter((read) => !hasClearSource(read)),
      `seed ${seed}`,
    ).toEqual([]);
    expect(hitsWithoutUpdate(events), `seed ${seed}`).toEqual([]);
    hits += reads.filter(isLiveHit).length;
  }
  expect(hits).toBeGreaterThan(SEEDS);
});
