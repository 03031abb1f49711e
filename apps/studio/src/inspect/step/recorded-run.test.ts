// One recorded run of the Timeline example, with a write of another run in it. Its events have none of
// the optional fields; `past` lists the events before each, as an independent implementation found them.
import {
  causalPastOf,
  eventRecord,
  heldAt,
  keyThreadsOf,
  timelineOf,
  writesBehind,
} from '@stormglass/contract';
import { expect, test } from 'vitest';
import { sentenceText } from '../../base/text/event-sentence.ts';
import { headAt, leadOf, momentAt, pairOf, rankedKeys, stationsOf } from './scene.ts';
import { actorOf, pairSentence, stepSentence, timeText } from './step-sentence.ts';
import lines from './testkit/timeline-run.jsonl?raw';
import story from './testkit/timeline-run.txt?raw';

const UNRECORDED = {
  invocation: 'run',
  attempt: 1,
  attempts: 1,
  dag: 'timeline',
  dagVersion: 1,
  consistency: 'causal',
  because: '',
  held: [],
  dependencies: {},
  readSet: {},
  operation: 'put',
};
const recorded = lines
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as { seq: number; past: string });
const events = recorded.map((event) => eventRecord.parse({ ...UNRECORDED, ...event }));
const timeline = timelineOf({ invocation: 'run', events });
const at = (seq: number) => momentAt(timeline, seq)!;
const shifted = (byUs: (seq: number) => number) =>
  timelineOf({
    invocation: 'run',
    events: events.map((event) => ({ ...event, at: event.at + byUs(event.seq) })),
  });

test('60 events are 36 steps, which read as the story of the run', () => {
  const [key] = rankedKeys(timeline);
  const sentences = timeline.steps.map((step) =>
    sentenceText(stepSentence(timeline, leadOf(timeline, step, key), key)),
  );
  expect(sentences).toEqual(story.trim().split('\n'));
});

test('every pair of events has its recorded verdict, and a hit follows the merge that it returned', () => {
  // 125 is a hit on the version that 77 stored: the cache had fetched it as a dependency. The recorded
  // verdicts know only pushes, and call the two concurrent.
  for (const { seq, past } of recorded) {
    const expected = new Set([seq, ...past.split(' ').filter(Boolean).map(Number)]);
    if (expected.has(125)) expected.add(77);
    expect(
      new Set([...causalPastOf(at(seq))].map(({ record }) => record.seq)),
      `before ${seq}`,
    ).toEqual(expected);
  }
});

test.each([
  [119, 73, 'Another run’s posts:ben came before cleo’s read', [73, 76, 119]],
  [91, 144, 'phone’s posts:ann came before compare’s read', [91, 93, 113, 134, 144]],
  [76, 100, 'dan missed the new posts:ben by 3.0 ms', []],
  [91, 84, 'laptop’s write and phone’s write: neither knows the other', []],
])('%i and %i: %s', (first, second, sentence, stations) => {
  const pair = pairOf(timeline, at(first), at(second))!;
  expect(sentenceText(pairSentence(pair))).toBe(sentence);
  expect(stationsOf(pair.chain ?? []).map(({ record }) => record.seq)).toEqual(stations);
});

test('two threads meet in the conflict, whose values name their writers', () => {
  expect(keyThreadsOf(timeline, 'posts:ann')[at(144).index]?.map(actorOf)).toEqual(['cleo', 'dan']);
  expect(keyThreadsOf(timeline, 'posts:ann')[at(148).index]?.map(actorOf)).toEqual(['compare']);
  expect(writesBehind(timeline, at(144)).map(actorOf).toSorted()).toEqual(['laptop', 'phone']);
});

test('each place has its version of a key, and the step that replaces it', () => {
  expect(Object.fromEntries(heldAt(timeline, 'posts:ann', 32))).toMatchObject({
    'this run': { standing: 'newest' },
    w1: { standing: 'older' },
    s1: { standing: 'older', untilStep: 34 },
  });
  const held = heldAt(timeline, 'posts:ben', 2);
  expect([...held.keys()].toSorted()).toEqual(['s1', 'w2']);
  expect(held.get('w2')).toMatchObject({ standing: 'older', untilStep: 18 });
});

test('a cache that has evicted a key since its push does not hold it', () => {
  const [key, version] = ['posts:ben', { lww: 1 }];
  const push = { kind: 'cache.update', seq: 1, at: -60_000_000, worker: 'w3', from: 's1' };
  const trace = {
    invocation: 'run',
    events: [eventRecord.parse({ ...push, key, version }), ...events],
  };
  const isHeld = (...places: string[]) => {
    const before = places.map((place) => ({ key, place, version }));
    return heldAt(timelineOf({ ...trace, before }), key, 0).has('w3');
  };
  expect([isHeld(), isHeld('s1', 'w3'), isHeld('s1')]).toEqual([true, true, false]);
});

test('any t leads to a step', () => {
  expect(([0, 1, 87, 88, 'live', 9_999] as const).map((t) => headAt(timeline, t)?.step)).toEqual([
    0, 0, 9, 9, 35, 35,
  ]);
});

test('a write stored long before the run is not a step, and still has a writer and a chain', () => {
  const late = shifted((seq) => ([72, 73, 76, 77].includes(seq) ? -60_000_000 : 0));
  const read = momentAt(late, 119)!;
  expect(late.steps).toHaveLength(34);
  expect(heldAt(late, 'posts:ben', 0).get('s1')?.version).toEqual(read.version);
  expect(pairOf(late, writesBehind(late, read)[0], read)?.chain).toHaveLength(3);
});

test('an effect that a clock puts before its cause moves behind it, and says so', () => {
  const moved = momentAt(
    shifted((seq) => (seq === 143 ? -25_000 : 0)),
    143,
  )!;
  expect(moved.step).toBe(at(143).step);
  expect(timeText(moved)).toBe('169.9 ms after the start, moved by 1.5 ms');
});

test('an early read comes from another run, and not from the cache', () => {
  const early = timelineOf({
    invocation: 'run',
    events: events.map((event) => ({ ...event, commitsAfter: ['other'] })),
  });
  const sentences = early.moments.map((moment) =>
    sentenceText(stepSentence(early, moment, 'posts:ann')),
  );
  expect(sentences).toContain('laptop reads posts:ann from another run, before it is stored');
});
