/**
 * The session and the read rule as Step and the Lab build them from a trace: over simulated runs at every
 * level, the shown lines and the shown vectors lead to the lit line.
 */
import type { Moment, Timeline } from '@stormglass/contract';
import { experiment, type ExperimentInput } from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, levelTraits } from '@stormglass/core';
import { defineFunction, PageFunctions } from '@stormglass/functions/page';
import { playExperiment } from '@stormglass/lab';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decidingLineOf, ruleLinesOf } from '../../../base/step-picture/read-rule.ts';
import {
  countsOn,
  evaluateRule,
  needOnCard,
} from '../../../base/step-picture/testkit/evaluate-rule.ts';
import {
  followsRefusal,
  isRuled,
  type RuledRecord,
  sessionAt,
  sessionBefore,
} from '../../../inspect/step/session/session-at.ts';
import { timelineOfRun } from './play-timeline.ts';

const SOURCE = `export default async (moves, cloud) => {
  for (const [verb, key] of moves)
    await (verb === 'get' ? cloud.get(key) : cloud.put(key, cloud.id));
}`;
const NODES = ['a', 'b', 'c', 'd'];
const WORKERS = ['w1', 'w2', 'w3'];
const SHAPES = [
  ['ab', 'bc', 'cd'],
  ['ab', 'ac', 'bd', 'cd'],
];

const key = fc.constantFrom('x', 'y');
const worker = fc.constantFrom(...WORKERS);
const move = fc.tuple(fc.constantFrom('get', 'get', 'get', 'get', 'put'), key);
const writer = fc.record({ key, worker, first: fc.constantFrom('get', 'put') });
const draw = fc.record({
  edges: fc.constantFrom(...SHAPES),
  nodes: fc.tuple(
    ...NODES.map(() =>
      fc.record({ worker, moves: fc.array(move, { minLength: 1, maxLength: 2 }) }),
    ),
  ),
  writers: fc.array(writer, { minLength: 2, maxLength: 4 }),
  caches: fc.tuple(...WORKERS.map(() => fc.subarray(['x', 'y']))),
  seed: fc.nat(),
  isRanked: fc.boolean(),
});

type Draw = typeof draw extends fc.Arbitrary<infer One> ? One : never;

/** The main run goes from worker to worker, while others commit writes that depend on the other key. */
const inputOf = ({ edges, nodes, writers, caches, seed }: Draw): ExperimentInput => ({
  stormglass: 1,
  dag: {
    name: 'walk',
    nodes: NODES.map((id) => ({ id, function: 'act' })),
    edges: edges.map(([from, to]) => ({ from: from!, to: to! })),
  },
  functions: [{ name: 'act', source: SOURCE }],
  arguments: Object.fromEntries(nodes.map(({ moves }, at) => [NODES[at], { moves }])),
  placement: Object.fromEntries(nodes.map((node, at) => [NODES[at], node.worker])),
  runs: writers.map((writerPlan, at) => {
    const moves = [
      [writerPlan.first, writerPlan.key === 'x' ? 'y' : 'x'],
      ['put', writerPlan.key],
    ];
    const [name, placement] = [`writer${at}`, { act: writerPlan.worker }];
    return { name, function: 'act', arguments: { act: { moves } }, placement };
  }),
  workers: WORKERS,
  data: ['x', 'y'].map((name) => ({ key: name, value: 0 })),
  caches: Object.fromEntries(caches.map((keys, at) => [WORKERS[at], keys])),
  seed: String(seed),
});

/** The session and the rule, as `SessionAtStep` and `RuleAtStep` show them. */
function shownAt(timeline: Timeline, head: Moment, read: RuledRecord) {
  const session = sessionBefore(timeline, head);
  return {
    lines: ruleLinesOf(session.level, read, followsRefusal(timeline, read, session)),
    key: read.key,
    need: read.required,
    entries: sessionAt(timeline, head).entries,
  };
}

/** The keys that the read's own function has read from a cache before, in the same attempt. */
const keysReadBefore = ({ ownRecords }: Timeline, read: RuledRecord): string[] =>
  ownRecords
    .filter((record) => record.kind === 'cache.read')
    .filter(
      (record) =>
        record.seq < read.seq && record.node === read.node && record.attempt === read.attempt,
    )
    .flatMap((record) => (record.rule === 'session/own-write' ? [] : record.key));

function linesExpected(level: ConsistencyLevel): number[] {
  const { pinsVersions, readsFormCut } = levelTraits[level];
  return [1, 3, ...(pinsVersions ? [4] : []), 5, ...(readsFormCut ? [6] : [])];
}

test.each(allLevels)('at %s', async (level) => {
  const lit = new Set<number>();
  for (const drawn of fc.sample(draw, { seed: 1, numRuns: 60 })) {
    const play = await playExperiment(
      experiment.parse({ ...inputOf(drawn), level }),
      { defineFunction, PageFunctions },
      { furtherSteps: 400, isRanked: drawn.isRanked },
    );
    for (const { name } of play.runs) {
      const timeline = timelineOfRun(play, name);
      for (const head of timeline.moments) {
        const { record: read } = head;
        if (!head.isOwn || !isRuled(read)) continue;
        const shown = shownAt(timeline, head, read);
        const place = `${JSON.stringify(drawn)}\n${JSON.stringify(read)}\n${JSON.stringify(shown.entries)}`;
        const line = decidingLineOf(read);
        expect(evaluateRule(shown), place).toBe(line);
        const need = line === 1 ? undefined : needOnCard(shown);
        if (need) expect(need, place).toEqual(countsOn(shown, read.required ?? {}));
        // The card takes a missing need from the read itself, so the need alone would not show a lost entry.
        const readSet = shown.entries.flatMap((entry) =>
          entry.part === 'Read set' ? entry.key : [],
        );
        if (levelTraits[level].recordsReads)
          expect(readSet, place).toEqual(expect.arrayContaining(keysReadBefore(timeline, read)));
        lit.add(line);
      }
    }
  }
  expect([...lit]).toEqual(expect.arrayContaining(linesExpected(level)));
});
