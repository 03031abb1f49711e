/**
 * Gives a scenario the clients of the controller's services, and faults that are aimed at the
 * moments between two of their durable steps.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ClientStep, Scenario } from '../schedule/scenario.ts';
import type { AcceptStep, Copied } from '../schedule/service-steps.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { drawAimedFaults } from './draw-machine-faults.ts';
import { drawStarts, drawWatches } from './draw-notes.ts';
import { drawServiceFaults } from './draw-server-faults.ts';
import { effectsAroundWait, leaveEffect } from './leave-effect.ts';
import { noteFunctions } from './note-functions.ts';

type Client = readonly ClientStep[];

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

const waitUntil = (durationMs: number): ClientStep => ({
  do: 'wait',
  durationMs,
  isFromStart: true,
});

/** The level is part of the seed, so that the levels of a sweep aim at different moments. */
export function withServices(seed: string, level: ConsistencyLevel, scenario: Scenario): Scenario {
  const { machines } = scenario;
  const random = seededRandom(`${seed}/${level}/services`);
  const burstsAtMs = drawBursts(random.fork('moments'), scenario);
  const part = (name: string, share: number, draw: (own: Random) => readonly Client[]) =>
    drawChance(random.fork(`has ${name}`), share) ? draw(random.fork(name)) : [];
  const clients = [
    ...part('accepted', 0.8, (own) => drawAccepted(own, level, burstsAtMs)),
    ...part('schedules', 0.6, (own) => drawSchedules(own, level, burstsAtMs)),
    ...part('changes', machines ? 0.6 : 0.15, (own) => drawChanges(own, burstsAtMs)),
    ...part('batches', machines ? 0.5 : 0.25, (own) => drawBatches(own, burstsAtMs)),
    ...part('waits', 0.6, (own) => drawApprovals(own, level, burstsAtMs)),
    ...part('starts', 0.5, (own) => drawStarts(own, level, burstsAtMs.map(waitUntil))),
    ...part('watches', 0.5, (own) => drawWatches(own, level, burstsAtMs.map(waitUntil))),
  ];
  const served: Scenario = {
    ...scenario,
    functions: [...scenario.functions, leaveEffect, ...noteFunctions],
    dags: [...scenario.dags, effectsAroundWait],
    clients: [...scenario.clients, ...clients],
  };
  if (machines === undefined) {
    const aimed = drawServiceFaults(random.fork('faults'), scenario, burstsAtMs);
    return { ...served, faults: [...scenario.faults, ...aimed], hasServices: true };
  }
  const targets = { ...machines, workers: scenario.workers.length, burstsAtMs };
  const faults = [...machines.faults, ...drawAimedFaults(random.fork('faults'), targets)];
  return { ...served, machines: { ...machines, faults, hasServices: true } };
}

/** The clients act just before the planned faults, so that those meet their work. */
function drawBursts(random: Random, { machines }: Scenario): readonly number[] {
  const planned = machines && [0, ...machines.faults.map(({ atMs }) => atMs)];
  return times(3, (burst) =>
    planned === undefined
      ? 150 + burst * drawOne(random, [100, 700])
      : Math.max(0, drawOne(random, planned) - drawOne(random, [0, 0, 5, 50])),
  ).toSorted((a, b) => a - b);
}

function drawAccepted(
  random: Random,
  level: ConsistencyLevel,
  burstsAtMs: readonly number[],
): readonly Client[] {
  const accept = (name: string): AcceptStep => {
    const hasKey = drawChance(random, 0.6);
    const sometimes = (choices: readonly number[]): number | undefined =>
      hasKey && drawChance(random, 0.3) ? drawOne(random, choices) : undefined;
    return {
      do: 'accept',
      name,
      level,
      // The longest outlasts a change of controller.
      workMs: drawOne(random, [1, 1, 20, 300, 300, 6_000]),
      hasKey,
      againAfterMs: sometimes([0, 30, 1_000]),
      twinBeforeMs: sometimes([0, 2, 100]),
    };
  };
  return times(2, (client) =>
    burstsAtMs.flatMap((atMs, burst) => [
      waitUntil(atMs),
      ...times(drawInteger(random, { min: 1, max: 2 }), (index) =>
        accept(`accepted${client}-${burst}-${index}`),
      ),
    ]),
  );
}

/** Values come before their wait, together, around its time-out, or after the run's end. */
function drawApprovals(
  random: Random,
  level: ConsistencyLevel,
  burstsAtMs: readonly number[],
): readonly Client[] {
  return burstsAtMs.map((atMs, burst) => [
    waitUntil(Math.max(0, atMs - drawOne(random, [0, 0, 300]))),
    {
      do: 'approve',
      name: `approved${burst}`,
      level,
      workMs: drawOne(random, [1, 20, 300]),
      timeoutMs: drawOne(random, [0, 300, 3_000, 8_000]),
      resumesAfterMs: times(drawInteger(random, { min: 0, max: 4 }), () =>
        drawOne(random, [0, 300, 300, 1_500, 5_000]),
      ),
    },
  ]);
}

/** A schedule that is put again has to go on from where it was. */
function drawSchedules(
  random: Random,
  level: ConsistencyLevel,
  burstsAtMs: readonly number[],
): readonly Client[] {
  const common = { do: 'schedule', level, workMs: drawOne(random, [1, 20, 200]) } as const;
  const due = { everyMs: drawOne(random, [1_000, 2_000, 3_000]) };
  const every = { ...common, name: 'every', due };
  const again = drawChance(random, 0.3) ? [waitUntil(drawOne(random, burstsAtMs)), every] : [];
  const once = { ...common, name: 'once', due: { onceInMs: drawOne(random, [0, 10, 2_000]) } };
  return [
    [every, ...again],
    [waitUntil(drawOne(random, burstsAtMs)), once],
  ];
}

function drawChanges(random: Random, burstsAtMs: readonly number[]): readonly Client[] {
  const subjects: readonly Copied[] = ['trigger', drawOne(random, ['API key', 'function'])];
  return subjects.map((subject, client) =>
    burstsAtMs.flatMap((atMs, burst) => [
      waitUntil(atMs),
      ...times(2, (index): ClientStep => {
        const version = index > 0 && drawChance(random, 0.4) ? null : 2 * burst + index + 1;
        return { do: 'change', subject, name: `changed${client}`, version };
      }),
    ]),
  );
}

function drawBatches(random: Random, burstsAtMs: readonly number[]): readonly Client[] {
  const endsWith = drawOne(random, ['dag', 'triggers', 'history'] as const);
  return [
    burstsAtMs.flatMap((atMs, burst) => [
      waitUntil(atMs),
      { do: 'batch', name: 'batch', version: burst + 1, endsWith },
    ]),
  ];
}
