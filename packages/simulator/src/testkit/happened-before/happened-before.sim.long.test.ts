import {
  callOf,
  causesOf,
  chainOf,
  causalFutureOf,
  causalPastOf,
  timelineOf,
  type EventRecord,
  type RuntimeEvent,
} from '@stormglass/contract';
import { consistencyLevels, type ConsistencyLevel } from '@stormglass/core';
import { expect, test } from 'vitest';
import { HashRing } from '@stormglass/runtime';
import { runSimulation } from '../../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO } from '../../schedule/scenario.ts';
import { GroundTruth, type Observation } from './ground-truth.ts';
import { WITNESSED_KEYS, witnessScenario } from './witness-scenario.ts';

/** Seeds per level. Each is a simulation of four runs. */
const SEEDS = 167;
const ring = new HashRing(FAULT_FREE_SCENARIO.storages);

/** Leaves out the set-up, and the bookkeeping that is not a step. */
function isWitnessed(event: RuntimeEvent): boolean {
  if (event.kind === 'cache.update')
    return event.via === undefined && WITNESSED_KEYS.includes(event.key);
  if (event.kind === 'cache.pinned' || event.kind === 'cache.released') return false;
  return 'invocation' in event && /^r\d$/u.test(event.invocation ?? '');
}

async function simulate(seed: string, level: ConsistencyLevel) {
  const { scenario, testimonies } = witnessScenario(seed, level);
  const observations: Observation[] = [];
  const events: EventRecord[] = [];
  const ended = new Set<string | undefined>();
  await runSimulation(seed, scenario, {
    ring,
    isStrict: false,
    recordsRest: false,
    onDelivery: (to, message) => observations.push({ to, message }),
    trace: (step) => {
      if (step.kind !== 'event' || !isWitnessed(step.event)) return;
      // A read answered after its call was cancelled reaches no function that could record it.
      const call = callOf({ ...step.event, seq: 0, at: 0 });
      if (step.event.kind === 'function.finished') ended.add(call);
      if (step.event.kind === 'cache.read' && ended.has(call)) return;
      // One worker's clock is behind, so that time is no guide.
      const skewUs = 'worker' in step.event && step.event.worker === 'w2' ? 700 : 0;
      events.push({ ...step.event, seq: events.length, at: step.atUs - skewUs });
      observations.push(events.at(-1)!);
    },
  });
  return { events, truth: new GroundTruth(observations, testimonies).pasts };
}

const has = (set: bigint, seq: number): boolean => ((set >> BigInt(seq)) & 1n) === 1n;

function firstDisagreement(
  events: readonly EventRecord[],
  truth: readonly bigint[],
): string | undefined {
  for (const [b, causes] of causesOf(events).entries()) {
    // All earlier events have agreed, so their true pasts are also the claimed ones.
    const claimed = causes.reduce((past, cause) => past | truth[cause]!, 1n << BigInt(b));
    if (claimed === truth[b]) continue;
    const a = events.findLast(({ seq }) => has(claimed ^ truth[b]!, seq))!;
    return `${JSON.stringify(a)} is ${has(claimed, a.seq) ? 'not ' : ''}before ${JSON.stringify(events[b])}`;
  }
  return undefined;
}

// Not at serializable: the ground truth knows neither refused commits nor attempts whose calls take turns.
test.each(consistencyLevels)(
  '%s: happened-before of any two events is what was really delivered',
  async (level) => {
    const wrong: string[] = [];
    const kinds = new Set<string>();
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const { events, truth } = await simulate(`${level} ${seed}`, level);
      for (const { kind } of events) kinds.add(kind);
      const disagreement = firstDisagreement(events, truth);
      if (disagreement !== undefined) wrong.push(`seed ${seed}: ${disagreement}`);
    }
    expect(wrong.slice(0, 3), `${wrong.length} seeds`).toEqual([]);
    expect([...kinds]).toEqual(
      expect.arrayContaining(['message.received', 'cache.update', 'storage.merged']),
    );
  },
);

test.each(consistencyLevels)(
  '%s: from the trace of one run, no order is claimed that was not there',
  async (level) => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const { events, truth } = await simulate(`${seed}`, level);
      const traced = events.filter(
        (event) =>
          ['cache.write', 'cache.update', 'storage.merged'].includes(event.kind) ||
          ('invocation' in event && event.invocation === 'r2'),
      );
      const timeline = timelineOf({ invocation: 'r2', events: traced });
      const wrong = timeline.moments.flatMap((a) => {
        const future = causalFutureOf(timeline, a);
        return timeline.moments
          .filter((b) => {
            if (a === b) return false;
            const isBefore = causalPastOf(b).has(a);
            if (isBefore !== future.has(b) || isBefore !== (chainOf(a, b) !== undefined))
              return true;
            return isBefore && (a.step > b.step || !has(truth[b.record.seq]!, a.record.seq));
          })
          .map((b) => `${a.record.seq} and ${b.record.seq}`);
      });
      expect(wrong.slice(0, 3), `seed ${seed}`).toEqual([]);
    }
  },
);
