import {
  type Experiment,
  type ExperimentInput,
  LAB_STEPS_MAX,
  playResult,
  type PlayResult,
} from '@stormglass/contract/lab';
import { allLevels } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { code, experimentOf, loadTimeline } from '../testkit/lab-experiments.ts';
import { playExperiment } from './play-experiment.ts';

const timeline = await loadTimeline();

const play = (base: Experiment, ...lines: string[]) =>
  playExperiment({ ...base, schedule: lines.join('\n') }, code);
const finish = (base: Experiment, ...lines: string[]) =>
  playExperiment({ ...base, schedule: lines.join('\n') }, code, { furtherSteps: 500 });
const linesOf = (steps: readonly { line: string }[]) => steps.map(({ line }) => line);
const verdicts = ({ steps }: PlayResult) => steps.map(({ status, reason }) => reason ?? status);
const results = ({ runs }: PlayResult) => runs[0]!.results;
const stored = ({ keys }: PlayResult) =>
  Object.fromEntries(keys.map(({ key, value }) => [key, value]));

const READ = `(cloud) => cloud.get('k')`;
const reader = experimentOf({ a: READ }, [], {
  data: [{ key: 'k', value: 1 }],
  caches: { w1: ['k'] },
});
const chain = experimentOf(
  { a: READ, b: `(a, cloud) => { await cloud.put('l', a); return a }` },
  ['a>b'],
  { data: [{ key: 'k', value: 1 }], placement: { b: 'w2' } },
);

describe('a play', () => {
  test.each(allLevels)('at %s is reproduced by its lines', async (level) => {
    const first = await finish({ ...timeline, level, seed: level });
    expect(first).toMatchObject({ isOver: true, choices: [], runs: [{ status: 'succeeded' }] });
    expect(
      playResult.parse(await play({ ...timeline, level, seed: level }, ...linesOf(first.steps))),
    ).toEqual(first);
    for (const { seq, key, version, node } of first.accesses)
      expect(first.records[seq! - 1]).toMatchObject({ key, version, node });
  });

  test('offers references and reads made together as one step each', async () => {
    const source = `(x, cloud) => [x, await Promise.all([cloud.get('k'), cloud.siblings('a b')])]`;
    const played = await finish(
      experimentOf({ a: source }, [], {
        data: reader.data,
        arguments: { a: { x: { $ref: 'k' } } },
      }),
    );
    expect(linesOf(played.steps)).toEqual([
      'main.a@w1 argument k',
      'main.a@w1 get k,"a b"',
      'main.a@w1 return',
    ]);
    expect(played.accesses.map(({ operation }) => operation)).toEqual(['argument', 'get', 'all']);
    expect(results(played)).toEqual({ a: [1, [1, []]] });
  });

  test('offers a list as a step, and lets a value expire when time passes', async () => {
    const a = `(cloud) => { await cloud.put('l', 2, { ttlMs: 500 }); return cloud.list() }`;
    const base = experimentOf({ a }, [], { data: reader.data });
    const played = await finish(base);
    const lines = linesOf(played.steps);
    expect(lines).toEqual(['main.a@w1 put l', 'main.a@w1 list', 'main.a@w1 return']);
    expect(results(played)).toEqual({ a: ['k', 'l'] });
    expect(stored(await play(base, ...lines, 'wait 400'))).toEqual({ k: 1, l: 2 });
    expect(stored(await play(base, ...lines, 'wait 600'))).toEqual({ k: 1 });
  });

  test('keeps the expiry of a value that is updated', async () => {
    const a = `(cloud) => { await cloud.put('l', 2, { ttlMs: 500 }); return cloud.update('l', () => 3) }`;
    const base = experimentOf({ a });
    const lines = linesOf((await finish(base)).steps);
    expect(stored(await play(base, ...lines, 'wait 400'))).toEqual({ l: 3 });
    expect(stored(await play(base, ...lines, 'wait 600'))).toEqual({});
  });

  test('keeps only the flushed writes of a run that fails', async () => {
    const a = `(cloud) => { await cloud.put('k', 1); await cloud.flush(); await cloud.put('l', 2); throw new Error('no') }`;
    const played = await finish(experimentOf({ a }));
    expect(stored(played)).toEqual({ k: 1 });
    expect(played.runs[0]).toMatchObject({ status: 'failed', error: { type: 'function-failed' } });
  });

  test('offers a commit as a step, which a later failure does not undo', async () => {
    const a = `(cloud) => { await cloud.update('k', () => 1); await cloud.commit(); await cloud.update('l', () => 2); throw new Error('no') }`;
    const played = await finish(experimentOf({ a }));
    expect(linesOf(played.steps)).toContain('main.a@w1 commit');
    expect([stored(played), played.runs[0]?.status]).toEqual([{ k: 1 }, 'failed']);
    expect(played.accesses.map((access) => 'commitStep' in access)).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  test('continues the session of an earlier run past a stale cache', async () => {
    const a = `(cloud) => { const n = await cloud.get('k'); await cloud.put('k', n + 1); return n }`;
    const base = experimentOf({ a }, [], {
      data: reader.data,
      caches: { w2: ['k'] },
      runs: [{ name: 'next', function: 'a', continues: 'main' }],
    });
    const played = await play(base, 'start next', 'main.a@w1 call', 'next.a@w2 call');
    expect(verdicts(played)[0]).toBe('next cannot come before the end of main.');
    expect(stored(played)).toEqual({ k: 3 });
  });

  test('reports a function that waits for more than cloud, and takes an answer for it', async () => {
    const base = experimentOf({ a: '() => new Promise(() => {})' });
    expect((await play(base)).stuck).toEqual([{ run: 'main', node: 'a', function: 'a' }]);
    expect((await finish(base)).runs[0]!.error?.type).toBe('timeout');
    expect(results(await finish({ ...base, answers: { a: 7 } }))).toEqual({ a: 7 });
  });
});

describe('messages and faults', () => {
  test.each([
    [[], 1],
    [['push k to w1'], 2],
    [['drop push k to w1', 'push k to w1'], 1],
    [['evict w1:k'], 2],
  ])('after a write and %j a warm cache serves %i', async (lines, a) => {
    expect(results(await play(reader, 'write k=2', ...lines, 'main.a@w1 call'))).toEqual({ a });
  });

  test('a held message is no choice until it is released', async () => {
    const lines = ['write k=2', 'hold push k to w1'];
    expect(linesOf((await finish(reader, ...lines)).held)).toEqual(['push k to w1']);
    expect(linesOf((await play(reader, ...lines, 'release push k to w1')).choices)).toContain(
      'push k to w1',
    );
  });

  test.each(['drop trigger main.a>b', 'crash w1', 'crash w2'])(
    '%s makes the run start again',
    async (fault) => {
      const played = await finish(chain, 'main.a@w1 get k', 'main.a@w1 return', fault);
      expect(played.runs[0]).toMatchObject({ status: 'succeeded', attempts: 2 });
      expect(stored(played)).toEqual({ k: 1, l: 1 });
    },
  );

  test('a run survives the crash of the only worker', async () => {
    const played = await finish({ ...reader, workers: ['w1'] }, 'crash w1');
    expect(played.runs[0]).toMatchObject({ attempts: 2, results: { a: 1 } });
  });

  test('mail that is dropped is sent again', async () => {
    const base = experimentOf({
      a: `(cloud) => { await cloud.put('to', cloud.id); await cloud.flush(); return (await cloud.recv()).message }`,
      b: `(cloud) => { await cloud.send(await cloud.get('to'), 'hi') }`,
    });
    const played = await finish(
      base,
      'main.a@w1 call',
      'main.b@w2 get to',
      'main.b@w2 send',
      'drop mail main.b>main.a',
    );
    expect(linesOf(played.steps).slice(4, 6)).toEqual(['wait', 'mail main.b>main.a']);
    expect(played.runs[0]).toMatchObject({
      status: 'succeeded',
      attempts: 1,
      results: { a: 'hi' },
    });
  });
});

describe('time', () => {
  test('thousands of steps cause no timeout while a trigger waits', async () => {
    const played = await finish(
      chain,
      'main.a@w1 return',
      ...Array<string>(3_000).fill('evict w1:x'),
    );
    expect(played.runs[0]).toMatchObject({ status: 'succeeded', attempts: 1 });
  });

  test('a sleep moves the clock, up to the timeout of its function', async () => {
    const sleeper = (delayMs: number) =>
      experimentOf({
        a: `() => { const t = Date.now(); await new Promise((go) => setTimeout(go, ${delayMs})); return Date.now() - t }`,
      });
    expect(results(await finish(sleeper(5_000)))).toEqual({ a: 5_000 });
    expect((await finish(sleeper(50_000))).runs[0]!.error?.type).toBe('timeout');
  });
});

describe('a schedule that does not fit', () => {
  test('says why a step does not happen', async () => {
    const played = await play(
      chain,
      'main.b@w2 put l',
      'main.a@w1 get x',
      'main.a@w1 get y',
      'main.a@w1 return',
      'push k to w2',
      'main.c@w1 call',
      'main.b@w2 put l',
    );
    expect(verdicts(played)).toEqual([
      'b cannot come before a.',
      'a reads k instead.',
      'a returns without this step.',
      'played',
      'No update of k for w2 is on its way. A cache gets one only for a key that it holds in an older version.',
      'The run main has no node c.',
      'played',
    ]);
  });

  test('leaves an access to the later line that names it', async () => {
    expect(verdicts(await play(reader, 'main.a@w1 get x', 'main.a@w1 get k'))).toEqual([
      'a reads k next.',
      'played',
    ]);
  });
});

describe('initial data', () => {
  test.each([
    ['counter', -2, 'counter(5)', 3],
    ['max', 9, 'max(5)', 9],
    ['set', [1], 'set([2])', [1, 2]],
    ['map', { x: 1, y: 1 }, 'map({ y: 2 })', { x: 1, y: 2 }],
  ] as const)('a %s takes merges', async (kind, value, operand, k) => {
    const a = `(cloud) => cloud.merge('k', cloud.lattice.${operand})`;
    expect(
      stored(await finish(experimentOf({ a }, [], { data: [{ key: 'k', kind, value }] }))),
    ).toEqual({ k });
  });

  test.each(allLevels)('keeps versions, siblings and an older copy at %s', async (level) => {
    const older = { key: 'k', value: 'old', version: { lww: 5, 'w1.1': 3 } };
    const version = { lww: 5, 'w1.1': 4, 'w2.1': 9 };
    const base = experimentOf({ a: READ }, [], {
      level,
      data: [{ key: 'k', version, siblings: [{ value: 'x' }, { value: 'y' }] }],
      caches: { w1: [older] },
    });
    expect((await play(base, 'main.a@w1 call')).accesses).toMatchObject([older]);
    expect((await play(base, 'push k to w1', 'main.a@w1 call')).accesses).toMatchObject([
      { version, siblings: ['x', 'y'] },
    ]);
  });

  test('a counter falls from its cached state, and takes merges from outside', async () => {
    const counter = (value: number) => ({ key: 'k', kind: 'counter', value }) as const;
    const base = experimentOf({ a: READ }, [], {
      data: [counter(3)],
      caches: { w1: [counter(8)] },
      writes: [counter(1)],
    });
    const played = await play(base, 'push k to w1', 'write k', 'main.a@w1 call');
    expect([results(played), stored(played)]).toEqual([{ a: 3 }, { k: 4 }]);
  });
});

test.each<[string, Partial<ExperimentInput>]>([
  ['Step 2 of the schedule cannot be read: dance', { schedule: 'wait\ndance' }],
  ['at most 5000 steps', { schedule: 'wait\n'.repeat(LAB_STEPS_MAX + 1) }],
  ['There is no worker w9', { placement: { a: 'w9' } }],
  ['a has no parameter x', { arguments: { a: { x: 1 } } }],
  ['Two runs are named main', { runs: [{ name: 'main', function: 'a' }] }],
  ['must be a number', { data: [{ key: 'k', kind: 'counter', value: 'x' }] }],
  ['The function a cannot run', { functions: [{ name: 'a', source: '(' }] }],
])('refuses with "%s"', async (message, rest) => {
  await expect(playExperiment(experimentOf({ a: READ }, [], rest), code)).rejects.toThrow(message);
});

test('stops a function that reads for ever', async () => {
  const endless = experimentOf({ a: `(cloud) => { for (;;) await cloud.get('k') }` });
  await expect(play(endless, 'main.a@w1 call')).rejects.toThrow('a is still going');
});
