import { conclusionOf, type ExperimentInput } from '@stormglass/contract/lab';
import { describe, expect, test } from 'vitest';
import { judgeSchedule } from '../rules/judge-schedule.ts';
import { searchExperiment } from '../search/search-experiment.ts';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { playExperiment } from './play-experiment.ts';

const DAY_MS = 86_400_000;

const functions = {
  take: `(cloud) => { await cloud.put('taken', 1); return cloud.get('n') }`,
  book: `(n, cloud) => { await cloud.put('n', n + 1); return cloud.get('taken') }`,
  look: `(cloud) => cloud.get('n')`,
  now: `() => Date.now()`,
  poll: `(cloud) => (await fetch('https://pay.example')).json()`,
  tell: `(cloud) => { await cloud.start('book', { n: 7 }); return cloud.resumeUrl('approve') }`,
};

const approve = { id: 'approve', wait: { timeoutMs: 3 * DAY_MS, prompt: 'Continue?' } };
/** Without a prompt it is no question, so the run continues after its timeout. */
const delay = { id: 'approve', wait: { timeoutMs: 3 * DAY_MS } };

const flow = (dag: Omit<ExperimentInput['dag'], 'name'>, rest: Partial<ExperimentInput> = {}) =>
  experimentOf(functions, [], { level: 'lww', dag: { name: 'flow', ...dag }, ...rest });

const order = flow(
  {
    nodes: [{ id: 'take', function: 'take' }, approve, { id: 'book', function: 'book' }],
    edges: [
      { from: 'take', to: 'approve', parameter: 'question' },
      { from: 'take', to: 'book', parameter: 'n' },
      { from: 'approve', to: 'book', when: 'result.ok' },
    ],
  },
  { data: [{ key: 'n', value: 0 }], placement: { take: 'w1', approve: 'w1', book: 'w2' } },
);

const play = (base: typeof order, lines: readonly string[], furtherSteps = 0) =>
  playExperiment({ ...base, schedule: lines.join('\n') }, code, { furtherSteps });

const TAKE = ['main.take@w1 call', 'trigger main.approve>book'];
const RESUME = 'resume main.approve={"ok":true}';

describe('a wait in the Lab', () => {
  test('commits a checkpoint, and offers to resume or to let time pass', async () => {
    const { runs, keys, choices, steps } = await play(order, [...TAKE, 'main.book@w2 call']);
    expect(runs[0]?.waits).toMatchObject([{ node: 'approve', prompt: 'Continue?', question: 0 }]);
    expect(keys.map(({ key }) => key)).toEqual(['n', 'taken']);
    expect(choices.map(({ line }) => line)).toEqual(['resume main.approve=null', 'wait']);
    expect(steps.at(-1)?.reason).toContain('suspended at approve');
  });

  test.each([
    ['while suspended', [...TAKE, RESUME]],
    ['before its wait', [RESUME, ...TAKE]],
  ])('continues once after a resume %s, and reads its own writes', async (_, lines) => {
    const { runs, steps, records } = await play(order, [...lines, RESUME, 'resume main.take'], 50);
    expect(runs[0]).toMatchObject({ status: 'succeeded', results: { take: 0, book: 1 } });
    expect(steps.slice(3, 5).map(({ reason }) => reason)).toEqual([
      'approve cannot be resumed: it has ended.',
      'The run main has no wait take.',
    ]);
    expect(
      records.map(({ kind }) => kind).filter((kind) => kind.startsWith('invocation.')),
    ).toEqual(
      ['started', 'suspended', 'resumed', 'started', 'finished'].map((one) => `invocation.${one}`),
    );
  });

  test('times out at a step `wait`, with the clock days ahead', async () => {
    const dag = {
      nodes: [delay, { id: 'now', function: 'now' }],
      edges: [{ from: 'approve', to: 'now' }],
    };
    const { runs } = await play(flow(dag, { startMs: DAY_MS }), [], 50);
    expect(runs[0]?.results).toEqual({ approve: null, now: expect.closeTo(4 * DAY_MS, -3) });
  });

  test('is resumed by its path in items of a sub-DAG', async () => {
    const all = { id: 'all', dag: 'ask', each: 'question', arguments: { question: [1, 2] } };
    const asking = flow({ nodes: [all] }, { dags: [{ name: 'ask', nodes: [approve] }] });
    const lines = ['resume main.all[1]/approve=b', 'resume main.all[0]/approve=a'];
    expect((await play(asking, lines)).runs[0]?.results['all']).toEqual(['a', 'b']);
  });

  test('pauses between rounds, each of which gets the next response', async () => {
    const nodes = [
      { id: 'poll', function: 'poll', repeat: { while: 'result < 3', waitMs: 30_000 } },
    ];
    const responses = [1, 2, 3].map((body) => ({ url: 'https://pay.example', body }));
    const { runs, steps } = await play(flow({ nodes }, { responses }), [], 50);
    expect(runs[0]).toMatchObject({ status: 'succeeded', segment: 3, results: { poll: 3 } });
    expect(steps.filter(({ line }) => line === 'wait')).toHaveLength(2);
  });

  test('shows a start without running it, and gives a link that leads nowhere', async () => {
    const dag = { nodes: [{ id: 'tell', function: 'tell' }, approve] };
    const { runs, steps, keys } = await play(flow(dag), [], 50);
    expect(steps.map(({ line }) => line)).toContain('main.tell@w1 start');
    expect(runs).toMatchObject([{ results: { tell: 'https://lab.invalid/resume/main/approve' } }]);
    expect(keys).toEqual([]);
  });
});

describe('rules and searches across a checkpoint', () => {
  test('see the attempt that committed it, and let later reads differ', async () => {
    const dag = {
      nodes: [{ id: 'a', function: 'look' }, delay, { id: 'b', function: 'look' }],
      edges: [
        { from: 'a', to: 'approve' },
        { from: 'approve', to: 'b' },
      ],
    };
    const lines = ['crash w1', 'main.a@w2 call', 'write n=1', 'wait', 'main.b@w1 call'];
    const source = `export default ({ read, unequalRead }) => read.a.n === 0 && read.b.n === 1 && !unequalRead`;
    const rest = { data: order.data, schedule: lines.join('\n'), rule: { title: '', source } };
    const experiment = flow(dag, rest);
    expect((await playExperiment(experiment, code)).runs[0]?.checkpoints).toEqual([2]);
    expect(await judgeSchedule(experiment, code)).toMatchObject({ verdict: { status: 'holds' } });
  });

  test.each([
    [undefined, 'holds'],
    [{ approve: { ok: true } }, 'broken'],
  ])('with the resumes %j, that no write is lost at serializable %s', async (resumes, status) => {
    const searched = {
      ...order,
      level: 'serializable',
      grain: 'call',
      workers: ['w1'],
      placement: {},
      caches: { w1: [] },
      runs: [{ name: 'other', function: 'book', arguments: { book: { n: 4 } } }],
      rule: { title: '', source: `export default ({ keys }) => keys.n === 5` },
      resumes,
    } satisfies typeof order;
    expect(conclusionOf(await searchExperiment(searched, code))).toBe(status);
  });
});

describe('a wait that declares its answer', () => {
  const asking = (whens: readonly string[]) =>
    flow(
      {
        nodes: [
          { id: 'approve', wait: { answer: ['go', 'stop'] } },
          { id: 'book', function: 'book', arguments: { n: 0 } },
        ],
        edges: whens.map((when) => ({ from: 'approve', to: 'book', when })),
      },
      { data: [{ key: 'n', value: 0 }], workers: ['w1'] },
    );

  test('offers each answer and the timeout, and refuses any other value', async () => {
    const { choices, steps } = await play(asking(['timeout']), [
      'trigger main.approve>book',
      'resume main.approve={"ok":true}',
    ]);
    expect(steps.at(-1)?.reason).toContain('"go" or "stop"');
    expect(choices.map(({ line }) => line)).toEqual([
      ...['{"choice":"go"}', '{"choice":"stop"}', 'null'].map(
        (one) => `resume main.approve=${one}`,
      ),
      'wait',
    ]);
  });

  test.each([
    ["result.choice == 'stop'", 'broken'],
    ['timeout', 'broken'],
    ["result.choice == 'go' && result.choice == 'stop'", 'holds'],
  ])('is searched with all of them: that nothing is booked behind %s %s', async (when, status) => {
    const rule = { title: '', source: 'export default ({ keys }) => keys.n === 0' };
    expect(conclusionOf(await searchExperiment({ ...asking([when]), rule }, code))).toBe(status);
  });
});

const shop = (signal: string, rest: Partial<ExperimentInput> = {}, when?: string) =>
  experimentOf(
    {
      take: `(cloud, count) => { await cloud.update('n', (n) => n - count); return count }`,
      ship: `(cloud) => cloud.get('paid')`,
      undo: `(cloud, error, results, args) => {
        if (results.take) await cloud.put('n', (await cloud.get('n')) + results.take);
        return [error.type, results, args] }`,
      hook: `(cloud) => { await cloud.put('paid', true); ${signal} }`,
    },
    [],
    {
      level: 'lww',
      dag: {
        name: 'shop',
        nodes: [{ id: 'take', function: 'take' }, delay, { id: 'ship', function: 'ship' }],
        edges: [
          { from: 'take', to: 'approve' },
          { from: 'approve', to: 'ship', when: 'result' },
        ],
        onFailure: { function: 'undo', when },
      },
      arguments: { take: { count: 2 } },
      data: [
        { key: 'n', value: 5 },
        { key: 'paid', value: false },
      ],
      runs: [{ name: 'pay', function: 'hook' }],
      ...rest,
    },
  );
const CANCEL = `await cloud.cancel('main')`;
const [TAKEN, HOOK] = ['main.take@w1 call', 'pay.hook@w2 call'];
const ruleOf = (claim: string) => ({
  rule: { title: '', source: `export default ({ keys, runs }) => ${claim}` },
});

test.each([
  [[TAKEN, HOOK], { take: 2 }],
  [[HOOK], {}],
])('a cancellation after %j starts onFailure with what is committed', async (lines, results) => {
  const stale = { caches: { w1: ['n'], w2: ['n'] } };
  const schedule = [...lines, 'signal pay.hook>main cancel', 'main-onFailure.undo@w1 call'];
  const { runs, keys, isOver } = await play(shop(CANCEL, stale), schedule);
  expect(runs).toMatchObject([
    { error: { type: 'cancelled', detail: expect.stringContaining('pay called cloud.cancel') } },
    { status: 'succeeded' },
    { handles: 'main', results: { undo: ['cancelled', results, { take: { count: 2 } }] } },
  ]);
  expect([keys[0]?.value, isOver]).toEqual([5, true]);
});

test('a resume is kept for its wait, shows the writes of its caller, and comes once', async () => {
  const twice = `await cloud.resume('main', 'approve', 1); await cloud.resume('main', 'approve', 0)`;
  const signal = 'signal pay.hook>main resume';
  const lines = [HOOK, 'hold push paid to w1', signal, signal, TAKEN, 'main.ship@w1 call'];
  const { runs, steps, isOver } = await play(shop(twice, { caches: { w1: ['paid'] } }), lines);
  expect(runs).toMatchObject([{ results: { ship: true } }, {}, { status: 'planned' }]);
  expect(steps.slice(1, 4).map(({ status }) => status)).toEqual(['played', 'played', 'changed']);
  expect(isOver).toBe(true);
});

test('a call that fails sends no signal, and `when` keeps a handler from starting', async () => {
  const thrown = await play(shop(`${CANCEL}; throw new Error()`), [HOOK, TAKEN], 20);
  expect(thrown.runs.map(({ status }) => status)).toEqual(['succeeded', 'failed', 'planned']);
  const other = shop(CANCEL, {}, "error.type == 'timeout'");
  const kept = await play(other, [TAKEN, HOOK, 'signal pay.hook>main cancel']);
  expect([kept.runs[2]?.status, kept.isOver]).toEqual(['planned', true]);
});

const SIGNAL = 'signal pay.hook>main cancel';

test.each([
  [`await cloud.cancel('main', { failed: true })`, 'cancelled', 'succeeded'],
  [CANCEL, 'function-failed', 'planned'],
])('after a failure, %s leaves the run %s', async (signal, type, status) => {
  const base = shop(signal, {}, "error.type == 'cancelled'");
  const source = 'export default (count) => { throw new Error() }';
  const own = base.functions.map((fn) => (fn.name === 'take' ? { ...fn, source } : fn));
  const { runs } = await play({ ...base, functions: own }, [TAKEN, HOOK, SIGNAL], 20);
  expect(runs).toMatchObject([{ error: { type } }, {}, { status }]);
});

test('a shield keeps a signal from ending its node, whose result the handler then has', async () => {
  const base = shop(CANCEL);
  const nodes = base.dag.nodes.map((node) =>
    node.id === 'take' ? { ...node, shield: true } : node,
  );
  const { runs } = await play({ ...base, dag: { ...base.dag, nodes } }, [HOOK, SIGNAL], 20);
  expect(runs[2]?.results).toMatchObject({ undo: ['cancelled', { take: 2 }, {}] });
});

const searchShop = (rule: string) =>
  searchExperiment(
    shop(CANCEL, { ...ruleOf(rule), resumes: { approve: 1 }, workers: ['w1'] }),
    code,
    {
      isBrief: true,
    },
  );

test('a search judges the handler', async () => {
  const restored = await searchShop(`keys.n === (runs.main.status === 'failed' ? 5 : 3)`);
  expect(restored).toMatchObject({ status: 'complete', broken: 0, unjudged: 0 });
  expect(restored.blindSpots).toBeUndefined();
});

test.each([[`status !== 'planned'`], ['results.undo?.[1].approve === undefined']])(
  'a search tries a cancellation at each step: %s',
  async (rule) => {
    expect((await searchShop(`runs['main-onFailure'].${rule}`)).broken).toBeGreaterThan(0);
  },
);

test.each([
  ['signal', `await cloud.cancel('elsewhere')`, 'undo'],
  ['start', `await cloud.start('ship')`, 'undo'],
  ['handler', CANCEL, 'gone'],
])('any rule says that a %s was not played', async (spot, signal, handler) => {
  const base = shop(signal, ruleOf('keys.n >= 0'));
  const dag = { ...base.dag, onFailure: { function: handler } };
  const { verdict } = await judgeSchedule({ ...base, dag }, code);
  expect(verdict).toMatchObject({ status: 'holds', blindSpots: [spot] });
});
