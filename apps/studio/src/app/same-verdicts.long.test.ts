/** One order of events gets the same verdicts as a play, as traces, as a key's history and as a story. */
import { committedWritesOf, judgeUpdates, type KeyVersion } from '@stormglass/contract';
import { experiment, type PlayResult } from '@stormglass/contract/lab';
import type { ConsistencyLevel } from '@stormglass/core';
import { defineFunction, PageFunctions } from '@stormglass/functions/page';
import { playExperiment } from '@stormglass/lab';
import { playStory } from '@stormglass/lessons/engine';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { KeyState } from '../base/caches-and-store/key-state.ts';
import { floorsOfTwo } from '../inspect/step/floors.ts';
import { type Side, stopsOf } from '../inspect/step/two-runs.ts';
import { groupsOf } from '../operate/keys/key-rows.ts';
import { floorsOf } from '../teach/lab/picture/lab-floors.ts';
import { losesUpdate } from '../teach/lab/play/key-accesses.ts';
import { storyStateOf } from '../teach/learn/stage/race.ts';
import { timelineOfRun } from '../teach/lab/play/play-timeline.ts';

const RUNS = ['main', 'ben', 'cleo'];
const VALUES = [-5, 7, -1];

interface Order {
  readonly level: ConsistencyLevel;
  /** By run, whether it gets the key before it puts it. */
  readonly reads: readonly boolean[];
  /** Whose turn it is. A run gets, puts and commits. */
  readonly turns: readonly number[];
  /** By run, what it puts. */
  readonly values?: readonly number[];
}

/** The turns with what each does. A blind put skips its first turn. */
const stepsOf = ({ reads, turns }: Order) =>
  turns
    .map((run, at) => ({ run, step: turns.slice(0, at).filter((one) => one === run).length }))
    .filter(({ run, step }) => step > 0 || reads[run]);

async function playInLab(order: Order) {
  const placed = (run: number) => ({ placement: { [`f${run}`]: `w${run + 1}` } });
  const lines = stepsOf(order).flatMap(({ run, step }) => {
    const line = `${RUNS[run]}.f${run}@w${run + 1}`;
    // A refused commit starts the run again. A story then plays the new attempt at once.
    return step === 2
      ? [`${line} call`, `${line} call`]
      : `${line} ${step === 0 ? 'get' : 'put'} k`;
  });
  const played = experiment.parse({
    stormglass: 1,
    dag: { name: 'main', nodes: [{ id: 'f0', function: 'f0' }], edges: [] },
    functions: (order.values ?? VALUES).map((value, run) => ({
      name: `f${run}`,
      source: `export default async (cloud) => {
        ${order.reads[run] ? "await cloud.get('k');" : ''} await cloud.put('k', ${value}) }`,
    })),
    ...placed(0),
    runs: [1, 2].map((run) => ({ name: RUNS[run], function: `f${run}`, ...placed(run) })),
    workers: ['w1', 'w2', 'w3'],
    level: order.level,
    data: [{ key: 'k', value: 100 }],
    grain: 'access',
    schedule: ['start ben', 'start cleo', ...lines].join('\n'),
  });
  return { played, play: await playExperiment(played, { defineFunction, PageFunctions }, {}) };
}

const sorted = (rows: Iterable<{ readonly preview?: string | undefined }> = []) =>
  Array.from(rows, ({ preview }) => Number(preview)).toSorted((a, b) => a - b);
const verdictsOf = ({ groups, lost }: KeyState) => ({
  newest: sorted(groups[0]),
  lost: sorted(lost),
});

function ofTraces(play: PlayResult) {
  // The Lab's clock stands still between steps, and traces are merged by their times.
  const records = play.records.map((record) => ({ ...record, at: record.seq * 1_000 }));
  const sides = RUNS.map((invocation, at) => {
    const timeline = timelineOfRun({ ...play, records }, invocation);
    return { letter: 'ABC'[at], name: invocation, trace: { invocation }, timeline } as Side;
  });
  const stops = stopsOf(sides, 'k');
  return verdictsOf(floorsOfTwo(sides, stops, stops.at(-1), 'k'));
}

/** The history as the server gives it, after a restart and one more write. */
function ofHistory({ records }: PlayResult) {
  const timeOf = (index: number) => `${index}`.padStart(3, '0');
  const committed = committedWritesOf(records).get('k');
  const { lost } = judgeUpdates(committed);
  const versions = records
    .filter((record) => record.kind === 'storage.merged')
    .map((merged, at) => ({ ...merged, version: merged.after, at: timeOf(at) }))
    .filter(({ etag, replaces }) => etag !== replaces);
  const restarted = { version: { 'w9.1': 1 }, at: '999' };
  const groups = groupsOf(
    [restarted, ...versions.toReversed()] as KeyVersion[],
    committed.map((write, at) => ({ ...write, at: timeOf(at), lost: lost.has(write) })),
  );
  return {
    newest: sorted(groups[1]),
    lost: sorted(groups.flat().filter(({ write }) => write?.lost)),
  };
}

async function ofStory(order: Order) {
  const lines = stepsOf(order).map(
    ({ run, step }) =>
      `${RUNS[run]}.f@${'ABC'[run]} ${['get k', `put k=${(order.values ?? VALUES)[run]}`, `get end${run}`][step]}`,
  );
  const story = await playStory(['init k=100', ...lines], order.level);
  return verdictsOf(storyStateOf(story, story.events, 'k'));
}

async function verdictsOn(order: Order) {
  const { played, play } = await playInLab(order);
  expect(play.runs.map(({ status }) => status)).toEqual(RUNS.map(() => 'succeeded'));
  const verdicts = verdictsOf(floorsOf(played, play, 'k'));
  expect(ofTraces(play), 'traces').toEqual(verdicts);
  expect(await ofStory(order), 'story').toEqual(verdicts);
  // A key's page draws no group of timestamps.
  expect(ofHistory(play), 'history').toMatchObject(
    order.level === 'causal' ? verdicts : { lost: verdicts.lost },
  );
  expect(play.steps.some((_, at) => losesUpdate(play, 'k', at + 1))).toBe(verdicts.lost.length > 0);
  return verdicts;
}

const ALL_READ = [true, true, true];
const OVERLAPPING = [0, 1, 2, 0, 1, 2, 0, 1, 2];

test.each<[string, Order, object]>([
  [
    'of three siblings, the one that was put last survives',
    { level: 'causal', reads: ALL_READ, turns: OVERLAPPING },
    { newest: [-5, -1, 7], lost: [-5, 7] },
  ],
  [
    'a run that has read one sibling is concurrent with the other',
    { level: 'causal', reads: ALL_READ, turns: [0, 1, 0, 1, 0, 2, 1, 2, 2] },
    { newest: [-1, 7], lost: [7] },
  ],
  [
    'blind puts of negative numbers race, and lose no update',
    { level: 'lww', reads: [false, false, false], turns: OVERLAPPING },
    { newest: [-5, -1, 7], lost: [] },
  ],
  [
    'the puts of attempts that start again are discarded',
    { level: 'serializable', reads: ALL_READ, turns: OVERLAPPING },
    { newest: [-1], lost: [] },
  ],
])('%s', async (_, order, verdicts) => {
  expect(await verdictsOn(order)).toEqual(verdicts);
});

test('so does any order', async () => {
  const order = fc.record({
    level: fc.constantFrom('lww', 'causal'),
    reads: fc.tuple(fc.boolean(), fc.boolean(), fc.boolean()),
    // Two runs that count put the same value.
    values: fc.constantFrom(VALUES, [99, 99, 99], [99, 99, 98], [100, 99, 100]),
    turns: fc.shuffledSubarray(OVERLAPPING, { minLength: OVERLAPPING.length }),
  });
  await fc.assert(
    fc.asyncProperty(order, async (one) => void (await verdictsOn(one))),
    { numRuns: 60 },
  );
});
