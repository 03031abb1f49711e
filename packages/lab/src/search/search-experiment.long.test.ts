import {
  conclusionOf,
  type Experiment,
  type ExperimentInput,
  levelText,
  oddsText,
  offeredRules,
  ruleAgainst,
  searchCaveats,
  scopeLines,
  searchText,
  withInterleaving,
} from '@stormglass/contract/lab';
import { describe, expect, test } from 'vitest';
import { judgeSchedule } from '../rules/judge-schedule.ts';
import { code, experimentOf, loadTimeline } from '../testkit/lab-experiments.ts';
import { searchExperiment } from './search-experiment.ts';

const ruleOf = (body: string) => ({
  title: 'test',
  source: `export default ({ read, results, keys, runs }) => ${body}`,
});
const search = (experiment: Experiment, change: Partial<Experiment> = {}) =>
  searchExperiment({ ...experiment, ...change }, code);

const INCREMENT = `(cloud) => cloud.put('k', (await cloud.get('k')) + 1)`;
const data = [{ key: 'k', value: 0 }];
const increments = experimentOf({ a: INCREMENT }, [], {
  level: 'lww',
  data,
  caches: { w1: [] },
  placement: { a: 'w1' },
  runs: [{ name: 'other', function: 'a', placement: { a: 'w2' } }],
});
const stale = {
  level: 'lww',
  data,
  caches: { w2: ['k'] },
  placement: { a: 'w1', b: 'w2' },
} satisfies Partial<ExperimentInput>;
/** Gives a verdict to a run that would be alone. */
const bystander = { writes: [{ key: 'unrelated', value: 1 }] };
const readers = (edges: readonly string[]) =>
  experimentOf({ a: `(cloud) => cloud.get('k')`, b: `(a = 0, cloud) => cloud.get('k')` }, edges, {
    ...stale,
    writes: [{ key: 'k', value: 1 }],
  });
const reply = experimentOf(
  { a: `(cloud) => cloud.get('effect')`, b: `(a, cloud) => cloud.get('k')` },
  ['a>b'],
  {
    ...stale,
    runs: [{ name: 'other', function: 'post', placement: { post: 'w1' } }],
  },
);
reply.functions.push(
  ...experimentOf({
    post: `(cloud) => { await cloud.put('k', (await cloud.get('k')) + 1); await cloud.put('effect', 1) }`,
  }).functions,
);

test('Timeline breaks in 96 of 210 interleavings, and its smallest interleaving replays to the same verdict', async () => {
  const timeline = await loadTimeline();
  const result = await search(timeline);
  const { stair, choices, lines, verdict } = result.smallest!;
  expect(searchText(result)).toBe('Broken in 6 steps. After step 4 that was unavoidable.');
  expect(stair.map(oddsText).join(', ')).toBe(
    '96 of 210, 20 of 60, 10 of 30, 6 of 12, 3 of 3, 2 of 2, 1 of 1',
  );
  expect(choices[3]!.map(({ odds }) => oddsText(odds))).toEqual(['3 of 6', '3 of 3', 'none of 3']);
  expect((await judgeSchedule({ ...timeline, schedule: lines.join('\n') }, code)).verdict).toEqual(
    verdict,
  );
});

test('Timeline fixes its setup, so a level that holds counts the same 210 interleavings', async () => {
  const result = await search(await loadTimeline(), { level: 'repeatable-read' });
  expect([result.tried, levelText(result)]).toEqual([210, 'holds; a run restarts in 96 orders']);
});

describe('the offered rules', () => {
  test.each([
    { rule: offeredRules[0], experiment: increments, level: 'single-key-causal' },
    { rule: offeredRules[1], experiment: readers(['a>b']), level: 'causal' },
    { rule: offeredRules[2], experiment: reply, level: 'causal' },
    { rule: offeredRules[3], experiment: readers(['a>b']), level: 'repeatable-read' },
  ] as const)(
    '$rule.title breaks at lww and holds at $level',
    async ({ rule, experiment, level }) => {
      const { broken, tried } = await search(experiment, { rule });
      expect(broken).toBeGreaterThan(0);
      expect(broken).toBeLessThan(tried);
      expect(levelText(await search(experiment, { rule, level }))).toMatch(/^holds/u);
    },
  );

  test.each(offeredRules)(
    '$title accepts a run that overwrites and deletes its own write',
    async (rule) => {
      const b = `(a, cloud) => { await cloud.get('k'); await cloud.put('k', 5); await cloud.delete('k'); await cloud.get('k') }`;
      const chain = experimentOf({ a: INCREMENT, b }, ['a>b'], { ...stale, ...bystander });
      expect(levelText(await search(chain, { rule }))).toBe('holds');
    },
  );
});

describe('a rule of one’s own', () => {
  const chain = experimentOf({ a: INCREMENT, b: `(a, cloud) => cloud.get('k')` }, ['a>b'], {
    data,
    grain: 'call',
  });

  test.each([
    'read.b.k === read.a.k + 1',
    'results.b.toFixed() === "1"',
    'keys.k === 1',
    'keys.k === results.b',
    'same(read.b, { k: 1 })',
    'runs.main.status === "succeeded"',
  ])('%s waits for its values', async (body) => {
    expect(levelText(await search(chain, { ...bystander, rule: ruleOf(body) }))).toBe('holds');
    expect((await search(chain, { rule: ruleOf(`!(${body})`) })).smallest?.verdict.step).toBe(2);
  });

  test.each([
    ['read.a.k === read.dan.k', 'The rule failed after step 1: read.dan is undefined.'],
    ['{ read.b.k }', 'The rule failed after step 2: it returned nothing instead of true or false.'],
    ['results.bb !== 7', 'The rule failed before the first step: results.bb is undefined.'],
    ['results.b === 7', 'Decided before the first step: whatever happens, the rule breaks.'],
  ])('%s is reported', async (body, text) => {
    expect(searchText(await search(chain, { rule: ruleOf(body) }))).toBe(text);
  });

  test('a misspelt key is pointed out', async () => {
    const result = await search(chain, { ...bystander, rule: ruleOf('same(read.a.x, read.b.x)') });
    expect(searchCaveats(result)).toEqual([
      'No order had read.a.x or read.b.x. Check the spelling.',
    ]);
  });

  test('an invariant of the store breaks even if a later step repairs it', async () => {
    const result = await search(increments, { rule: ruleOf('keys.k !== 1'), grain: 'call' });
    expect(levelText(result)).toBe('2 of 2 break it');
  });

  test('a run that fails early proves nothing', async () => {
    const result = await search(experimentOf({ a: `() => { throw new Error('no luck') }` }), {
      rule: ruleOf('results.a === 1'),
    });
    expect(levelText(result)).toBe('1 of 1 not judged');
    expect(result.unfinishedReason).toContain('no luck');
  });

  test('a discarded attempt breaks no rule', async () => {
    const change = { rule: ruleOf('read.a.k === read.b.k'), grain: 'call' } as const;
    const { broken } = await search(readers([]), change);
    expect(levelText(await search(readers([]), { ...change, level: 'repeatable-read' }))).toBe(
      `holds; a run restarts in ${broken} ${broken === 1 ? 'order' : 'orders'}`,
    );
  });
});

test('without a grain, a search that finds nothing among calls continues with accesses', async () => {
  const rule = ruleOf('keys.k === 2');
  expect(await search(increments, { rule, grain: 'call' })).toMatchObject({
    grain: 'call',
    broken: 0,
  });
  expect(await search(increments, { rule })).toMatchObject({
    grain: 'access',
    smallest: { verdict: { status: 'broken' } },
  });
});

test('a write is lost as soon as the first rival replaces it', async () => {
  const runs = ['b', 'c'].map((name) => ({ name, function: 'a', placement: { a: 'w2' } }));
  const three = experimentOf({ a: INCREMENT }, [], { ...stale, placement: { a: 'w1' }, runs });
  expect((await search(three, { rule: offeredRules[0] })).smallest?.verdict.step).toBe(4);
});

test('a worker crashes only if the experiment allows it', async () => {
  const once = experimentOf({ a: INCREMENT }, [], {
    data,
    rule: ruleOf('runs.main.attempts === 1'),
  });
  expect((await search(once)).broken).toBe(0);
  expect((await search(once, { mayCrash: true })).smallest?.lines).toContain('crash w1');
});

test('an update lost between branches is found although a later node overwrites both', async () => {
  const c = INCREMENT.replace('(cloud)', '(a, b, cloud)');
  const diamond = experimentOf({ a: INCREMENT, b: INCREMENT, c }, ['a>c', 'b>c'], {
    level: 'lww',
    data,
  });
  expect((await search(diamond, { rule: offeredRules[0] })).broken).toBeGreaterThan(0);
});

test.each(offeredRules)(
  '$title is not said to hold for a program that only fails',
  async (rule) => {
    const failing = experimentOf({ a: `() => { throw new Error('no luck') }` });
    expect(levelText(await search(failing, { rule }))).toBe('1 of 1 not judged');
  },
);

test('asking whether a key exists breaks a rule at the step that writes it', async () => {
  const locking = experimentOf({ a: `(cloud) => cloud.put('lock', 1)` });
  const { smallest } = await search(locking, { rule: ruleOf(`!Object.hasOwn(keys, 'lock')`) });
  expect(smallest?.verdict.step).toBe(1);
});

describe('what an experiment leaves open', () => {
  const look = `(cloud) => (await cloud.get('answer')) <= (await cloud.get('question'))`;
  const post = `(cloud) => { await cloud.put('question', 1); await cloud.put('answer', 1) }`;
  const forum = experimentOf({ look }, [], {
    level: 'lww',
    data: ['question', 'answer'].map((key) => ({ key, value: 0 })),
    runs: [{ name: 'other', function: 'post' }],
    rule: ruleOf('results.look'),
  });
  forum.functions.push(...experimentOf({ post }).functions);
  const apart = {
    placement: { look: 'w1' },
    runs: [{ name: 'other', function: 'post', arguments: {}, placement: { post: 'w2' } }],
  };

  test('a find names only the cached key that it needs, replays, and fixes nothing', async () => {
    const result = await search(forum, apart);
    const { smallest } = result;
    expect(smallest?.setup).toMatchObject({ caches: { w1: ['question'] }, hasLateNotices: false });
    const saved = withInterleaving({ ...forum, ...apart }, smallest!);
    expect((await judgeSchedule(saved, code)).verdict).toEqual(smallest?.verdict);
    expect(await search(saved)).toEqual(result);
  });

  test('caches that it names stay as they are', async () => {
    const result = await search(forum, { ...apart, caches: { w1: [] } });
    expect(conclusionOf(result)).toBe('holds');
    expect(scopeLines(result)[1]).toEqual({
      label: 'Fixed by the experiment',
      items: ['what each cache holds at the start', 'where nodes run'],
    });
  });

  test('a node goes to the stale cache, unless it is placed', async () => {
    const caches = { w3: ['question'] };
    const change = { ...apart, caches, workers: ['w1', 'w2', 'w3'] };
    expect(conclusionOf(await search(forum, change))).toBe('holds');
    const { smallest } = await search(forum, { ...change, placement: {} });
    expect(smallest?.setup?.placements).toEqual({ main: { look: 'w3' } });
  });

  test('on one worker with an empty cache, only a late notice lets a call miss a commit', async () => {
    const change = { placement: {}, grain: 'call' } as const;
    const runs = [{ name: 'other', function: 'a', arguments: {} }];
    const rule = ruleOf('keys.k === 2');
    const { smallest } = await search(increments, { ...change, workers: ['w1'], runs, rule });
    expect(smallest?.setup?.hasLateNotices).toBe(true);
  });

  test('a computed key that only some interleavings read is warmed too', async () => {
    const follow = `(cloud) => { const id = await cloud.get('last'); return id === undefined || (await cloud.get('post:' + id)) === 1 }`;
    const publish = `(cloud) => { await cloud.put('post:7', 1); await cloud.put('last', 7) }`;
    const { functions } = experimentOf({ look: follow, post: publish });
    const { smallest } = await search(forum, { ...apart, functions, data: [] });
    expect(smallest?.setup?.caches).toEqual({ w1: ['post:7'] });
  });

  test('two cached keys of one storage node are updated one by one', async () => {
    const twice = look.replace('(await', `(await cloud.get('answer')) === 1 || (await`);
    const { functions } = experimentOf({ look: twice, post });
    const { smallest } = await search(forum, { ...apart, functions, storages: ['s1'] });
    expect(smallest?.setup?.splitsUpdates).toBe(true);
  });
});

test.each([
  { a: INCREMENT, b: '(a) => a' },
  {
    a: `(cloud) => { await cloud.put('k', 1); await cloud.flush() }`,
    b: `(a, cloud) => cloud.get('k')`,
  },
])('a chain that runs alone gets no verdict', async (sources) => {
  const result = await search(experimentOf(sources, ['a>b'], { data }), { rule: offeredRules[0] });
  expect([conclusionOf(result), levelText(result), searchText(result)]).toEqual([
    'nothing-concurrent',
    'no verdict',
    'No verdict: nothing ran side by side.',
  ]);
});

test('a key that the store never had is named beside those it had', async () => {
  const result = await search(increments, { rule: ruleOf('keys.k !== 2 || !(keys.acount < 0)') });
  expect(searchCaveats(result)).toEqual(['No order ever had a key acount. The store had k.']);
  expect(levelText(result)).toBe('holds, but no key acount exists');
});

test.each([
  [`[await cloud.get('k'), await cloud.get('k')]`, 'lww', 'broken'],
  [`[await cloud.get('k'), await cloud.get('k')]`, 'repeatable-read', 'holds'],
  [`[await cloud.get('k'), await cloud.put('k', 5), await cloud.get('k')]`, 'lww', 'holds'],
])('one node that reads twice, %s at %s: %s', async (body, level, conclusion) => {
  const writes = [{ key: 'k', value: 9 }];
  const twice = experimentOf({ a: `(cloud) => ${body}` }, [], { data, writes });
  const result = await search(twice, { rule: ruleAgainst('unequalReread'), level });
  expect(conclusionOf(result)).toBe(conclusion);
});

test.each([
  ['a get and a put', INCREMENT, 'causal-cut', 'broken'],
  ['a get and a put', INCREMENT, 'serializable', 'holds'],
  ['cloud.update', `(cloud) => cloud.update('k', (k) => k + 1)`, 'lww', 'holds'],
  [
    'cloud.putIfAbsent',
    `(cloud) => cloud.put('k', (await cloud.putIfAbsent('first', 1)) ? 1 : 2)`,
    'causal',
    'holds',
  ],
] as const)('two runs count to 2 with %s: %#', async (_, source, level, conclusion) => {
  const twice = experimentOf({ a: source }, [], { data, runs: [{ name: 'other', dag: 'test' }] });
  const rule = ruleOf(
    `[runs.main, runs.other].some((run) => run.status !== 'succeeded') || keys.k === 2`,
  );
  expect(conclusionOf(await search(twice, { level, rule }))).toBe(conclusion);
});
