/** `stormglass races` as its users call it: the real command, in folders of their own. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { conclusionOf, experiment, type Experiment } from '@stormglass/contract/lab';
import { levelWords } from '@stormglass/contract/text/level-words';
import { DEFAULT_LEVEL } from '@stormglass/core';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { judgeSchedule, playExperiment, searchExperiment } from '../../index.ts';
import { ownPairings, RaceFinder, racesHeadline, type RaceTools } from '../../races/index.ts';
import { code } from '../../testkit/lab-experiments.ts';

const COMMAND = fileURLToPath(
  new URL('../../../../../tools/launch/package/stormglass.mjs', import.meta.url),
);
const home = mkdtempSync(join(tmpdir(), 'races '));
afterAll(() => rmSync(home, { recursive: true }));

type Files = Readonly<Record<string, string | object>>;

/** The folder runs at `causal`, where a careless function has races. */
function folderOf(first: Files, settings: object = { consistency: 'causal' }) {
  const cwd = mkdtempSync(join(home, 'shop-'));
  const write = (files: Files): void => {
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      const written = typeof content === 'string' ? content : JSON.stringify(content);
      writeFileSync(join(cwd, path), written);
    }
  };
  const env = { ...process.env, XDG_CACHE_HOME: home, STORMGLASS_URL: 'no address' };
  const start = (...args: string[]) =>
    spawn(process.execPath, [COMMAND, 'races', ...args], { cwd, env });
  const races = async (...args: string[]) => {
    const child = start(...args);
    const [[status], stdout, stderr] = await Promise.all([
      once(child, 'close'),
      text(child.stdout),
      text(child.stderr),
    ]);
    return [status, stdout + stderr] as const;
  };
  write({ ...first, 'stormglass.json': { ...settings, ...(first['stormglass.json'] as object) } });
  return { write, start, races, read: (path: string) => readFileSync(join(cwd, path), 'utf8') };
}

const says = (status: number, part: string | RegExp) => [
  status,
  typeof part === 'string' ? expect.stringContaining(part) : expect.stringMatching(part),
];
const fn = (body: string) => `export default async (cloud) => {\n${body}\n};`;

const BUY = `export default async function buy(item, cloud) {
  const stock = await cloud.get('stock:' + item);
  if (!(stock > 0)) return 'sold out';
  await cloud.put('stock:' + item, stock - 1);
}`;
const FIXED_BUY = `export default (item, cloud) =>
  cloud.update('stock:' + item, (stock) => {
    if (stock < 1) throw new Error('sold out');
    return stock - 1;
  });`;
const TEA = ['buy', '{"item": "tea"}', '--key', 'stock:tea=1'];
const LOSES = `await cloud.put('n', ((await cloud.get('n')) ?? 0) + 1);`;
const COUNTS = `await cloud.update('n', (n = 0) => n + 1);`;

describe('a find', () => {
  test('is saved as a test, which fails until the code is fixed', async () => {
    const shop = folderOf({ 'functions/buy.js': BUY, 'functions/other.py': 'def main(): pass' });
    expect(await shop.races(...TEA, '--save', 'test/buy.json')).toEqual(
      says(
        1,
        /= 1 \(functions\/buy.js:2\), and both write .* 0 \(functions\/buy.js:4\)[^]*\nSerializable prev/u,
      ),
    );
    const saved = experiment.parse(JSON.parse(shop.read('test/buy.json')));
    const { steps, verdict } = await judgeSchedule(saved, code);
    expect(verdict).toMatchObject({ status: 'broken', step: saved.view.step });
    expect(steps.map(({ status }) => status)).not.toContain('skipped');
    expect(await shop.races('test/buy.json')).toEqual(says(1, 'functions/buy.js:4'));

    shop.write({ 'functions/buy.js': FIXED_BUY });
    expect(await shop.races('test/buy.json')).toEqual(says(0, /^No race[^]*sold out/u));
    shop.write({ 'functions/buy.js': FIXED_BUY.replace('stock:', 'left:') });
    expect(await shop.races('test/buy.json')).toEqual(says(4, 'No run ever reads stock:tea.'));
  });

  test('is not passed by code that looks for its data under another name', async () => {
    const priced = BUY.replace(
      '{',
      `{ await cloud.get('price'); await cloud.merge('m', cloud.lattice.counter(1));`,
    );
    const shop = folderOf({ 'functions/buy.js': priced });
    expect((await shop.races(...TEA, '--key', 'price=2', '--save', 'buy.json'))[0]).toBe(1);
    shop.write({ 'functions/buy.js': priced.replaceAll('stock:', 'left:') });
    expect(await shop.races('buy.json')).toEqual(says(4, 'No run ever reads stock:tea.'));
  });

  test('is searched at the level of a server once its DAG names none', async () => {
    const dag = { nodes: [{ id: 'f', function: 'f' }] };
    const shop = folderOf(
      {
        'functions/f.js': fn(LOSES),
        'dags/d.json': { ...dag, consistency: 'causal' },
      },
      {},
    );
    await shop.races('dags/d', '--save', 'd.json');
    shop.write({ 'dags/d.json': dag });
    expect((await shop.races('d.json'))[1]).toContain(`${levelWords(DEFAULT_LEVEL)}, the default`);
  });

  test('that was saved with an environment is refused without one', async () => {
    const shop = folderOf({
      'functions/f.js': fn(LOSES),
      'stormglass.json': { environments: { prod: { url: 'http://127.0.0.1:1' } } },
    });
    expect((await shop.races('f', '--env', 'prod', '--save', 'f.json'))[0]).toBe(1);
    expect(await shop.races('f.json')).toEqual(says(2, 'was saved with --env prod'));
    expect((await shop.races('f.json', '--env', 'prod'))[0]).toBe(1);
  });

  test('names the lines of imported TypeScript, also behind an alias of cloud', async () => {
    const shop = folderOf({
      'functions/buy.ts': `import { take } from '../lib/stock.ts';
export default (item: string, cloud: any) => take({ store: cloud }, item);`,
      'lib/stock.ts': `enum Unit { One = 1 }

export async function take(deps: { store: any }, item: string) {
  const key = new URL('https://shop.example/stock:' + item).pathname.slice(1);
  const stock: number = await deps.store.get(key);
  return deps.store.put(key, stock - Unit.One);
}`,
      'tsconfig.json': {},
    });
    expect(await shop.races(...TEA)).toEqual(says(1, /\(lib\/stock.ts:5\).*\(lib\/stock.ts:6\)/u));
  });

  test('is made against each rival in turn, where an update meets a plain put', async () => {
    const shop = folderOf({
      'functions/buy.js': FIXED_BUY,
      'functions/refill.js': `export default async (by, cloud) => {
  const stock = await cloud.get('stock:tea');
  await cloud.put('stock:tea', stock + by);
};`,
    });
    const rivals = ['--with', 'buy={"item": "tea"}', '--with', 'refill={"by": 5}', '--json'];
    const [status, output] = await shop.races(...TEA, ...rivals);
    expect([status, JSON.parse(output)]).toMatchObject([
      1,
      {
        verdict: 'race',
        searches: [{ races: [{ rival: 'refill with by: 5', keys: ['stock:tea'] }] }],
      },
    ]);
    expect(output).toMatch(/stock:tea = 0 \(functions\/buy.js:2\)/u);
    expect(output).toMatch(/stock:tea = 6 \(functions\/refill.js:3\)/u);
  });

  test('through an index is fixed by the level of its DAG, and tells of its limits', async () => {
    const dag = { nodes: [{ id: 'book', function: 'book' }], limits: [{ concurrent: 1 }] };
    const shop = folderOf({
      'indexes/slots.json': { prefix: 'slot:', fields: ['day'] },
      'dags/book.json': dag,
      'functions/book.js': `export default async (who, cloud) => {
  const taken = await cloud.count({ index: 'slots', where: { day: 'mon' } });
  if (taken < 2) await cloud.put('slot:' + who, { day: 'mon' });
};`,
    });
    const call = ['dags/book', '{"book": {"who": "ann"}}', '--key', 'slot:a=b={"day": "mon"}'];
    const rival = ['--with', 'dags/book={"book": {"who": "ben"}}'];
    expect(await shop.races(...call, ...rival, '--save', 'book.json')).toEqual(
      says(
        1,
        /both count 1 key under slot: where day = "mon" \(functions\/book.js:2\)[^]*has limits/u,
      ),
    );
    shop.write({ 'dags/book.json': { ...dag, consistency: 'serializable' } });
    expect(await shop.races('book.json')).toEqual(says(0, 'at Serializable'));
    // The function alone has no such level.
    expect(await shop.races(...call, '--with', 'book={"who": "ben"}')).toEqual(
      says(1, /at Serializable and Causal:[^]*\nSerializable prevents it/u),
    );
  });

  test('is made in a callee whose name is computed, though its caller would catch its absence', async () => {
    const shop = folderOf({
      'functions/outer.js': fn(`await cloud.merge('m', cloud.lattice.counter(1));
await cloud.invoke(['in', 'ner'].join('')).catch(() => {});`),
      'functions/inner.js': fn(LOSES),
    });
    expect(await shop.races('outer')).toEqual(says(1, '(functions/inner.js:2)'));
  });

  test('breaks a rule of one’s own', async () => {
    const shop = folderOf({
      'functions/buy.js': BUY.replace('stock - 1', "(await cloud.get('stock:tea')) - 1"),
      'rule.js': `export default ({ keys }) => keys['stock:tea'] >= 0`,
      'typo.js': `export default ({ keys }) => !(keys['stok:tea'] < 0)`,
    });
    expect(await shop.races(...TEA, '--rule', 'rule.js')).toEqual(
      says(1, /writes stock:tea = -1 \(functions\/buy.js:4\)[^]*the store stock:tea: -1/u),
    );
    expect(await shop.races(...TEA, '--rule', 'typo.js')).toEqual(says(4, 'a key stok:tea'));
  });

  test('keeps its exit code if nobody reads the output', async () => {
    const child = folderOf({ 'functions/buy.js': BUY }).start(...TEA);
    child.stdout.destroy();
    expect(await once(child, 'exit')).toEqual([1, null]);
  });
});

test('a newer value inside an update is no race', async () => {
  const pay = `if ((await cloud.get('o')) !== 'held') return;
await cloud.update('o', (o) => (o === 'held' ? 'paid' : o));`;
  const shop = folderOf({ 'functions/f.js': fn(pay) }, { consistency: 'lww' });
  expect(await shop.races('f', '--key', 'o="held"')).toEqual(says(0, 'No race'));
});

test('without arguments, finds rivals and inputs in the folder, and names what it cannot try', async () => {
  const shop = folderOf({
    'functions/buy.js': FIXED_BUY,
    'functions/greet.js': 'export default (name) => name',
    'functions/left.js': fn(`return cloud.get('stock:tea');`),
  });
  expect(await shop.races()).toEqual(
    says(4, /functions\/buy\n {2}Not tried: .*value for item\. Save an example/u),
  );
  await shop.races(...TEA, '--save', 'test/buy.race.json');
  expect(await shop.races()).toEqual(says(0, 'functions/buy and functions/left\n  No race'));
  shop.write({
    'functions/refill.js': `export default async (by, cloud) => cloud.put('stock:tea', by + (await cloud.get('stock:tea')))`,
    'triggers/refill.json': {
      function: 'refill',
      schedule: { cron: '@daily' },
      arguments: { by: 5 },
    },
  });
  expect(await shop.races()).toEqual(says(1, 'functions/buy and functions/refill\n  Lost'));
});

test('without arguments, a function that writes only beside a rival has no verdict against itself', async () => {
  const shop = folderOf({
    'functions/buy.js': fn(`if (await cloud.get('stock')) await cloud.put('sold', 1);`),
    'functions/restock.js': fn(`await cloud.put('stock', 5);`),
  });
  expect(await shop.races()).toEqual(says(4, /^functions\/buy\n/mu));
});

describe('the level of a search', () => {
  const quiz = {
    'functions/ask.js': fn(
      `await cloud.put('question:2', 'final'); await cloud.put('current', 2);`,
    ),
    'functions/show.js': fn(
      `return (await cloud.get('current')) === 2 ? cloud.get('question:2') : 'wait';`,
    ),
  };
  const show = ['show', '--key', 'current=1', '--key', 'question:2="draft"', '--with', 'ask={}'];
  const endpoint = (name: string, more = {}) => ({
    function: name,
    http: { method: 'POST', path: `/${name}` },
    ...more,
  });

  test('is that of the triggers, unless --level names one or there are none', async () => {
    const shop = folderOf(quiz);
    expect(await shop.races(...show)).toEqual(
      says(0, 'functions/show is played at Causal, as its consistency says'),
    );
    const weak = { consistency: 'lww' };
    shop.write({
      'stormglass.json': weak,
      'triggers/ask.json': endpoint('ask'),
      'triggers/show.json': endpoint('show'),
    });
    expect(await shop.races(...show)).toEqual(
      says(
        1,
        /"multi-key-causal" in triggers\/show.json and triggers\/ask.json\.\n.*as triggers\/show runs it/u,
      ),
    );
    expect(await shop.races(...show, '--level', 'causal')).toEqual(says(0, 'as --level says'));
    shop.write({
      'stormglass.json': { consistency: 'causal' },
      'triggers/ask.json': endpoint('ask', { ...weak, enabled: false }),
      'triggers/show.json': endpoint('show', { ...weak, enabled: false }),
    });
    expect((await shop.races(...show))[0]).toBe(0);
  });

  test('lets a saved test pass once every trigger of its function prevents the race', async () => {
    const shop = folderOf({ 'functions/buy.js': BUY, 'triggers/buy.json': endpoint('buy') });
    expect((await shop.races(...TEA, '--save', 'buy.json'))[0]).toBe(1);
    shop.write({ 'triggers/buy.json': endpoint('buy', { consistency: 'serializable' }) });
    const [status, output] = await shop.races('buy.json', '--json');
    expect([status, JSON.parse(output).searches[0].levels]).toEqual([
      0,
      [{ target: 'functions/buy', level: 'serializable', from: 'trigger', trigger: 'buy' }],
    ]);
    const schedule = { everyMs: 60_000 };
    shop.write({
      'triggers/nightly.json': { function: 'buy', schedule, arguments: { item: 'tea' } },
    });
    expect(await shop.races('buy.json')).toEqual(says(1, 'as triggers/nightly runs it'));
  });
});

describe('the time of a search', () => {
  const opening = (now: string) =>
    fn(`if (${now} < (await cloud.get('opensAt'))) return; ${LOSES}`);

  test.for(['Date.now()', 'Date.parse(cloud.invocation.startedAt)'])(
    'is the present for %s, and a saved test keeps it',
    async (now) => {
      const shop = folderOf({ 'functions/f.js': opening(now) });
      const opensAt = Date.now() - 60_000;
      expect(await shop.races('f', '--key', `opensAt=${opensAt}`, '--save', 'f.json')).toEqual(
        says(1, 'The code reads the time'),
      );
      const saved = JSON.parse(shop.read('f.json'));
      expect(saved.startMs).toBeGreaterThan(opensAt);
      shop.write({ 'f.json': { ...saved, startMs: Date.parse('2026-02-03T04:05:06Z') } });
      expect(await shop.races('f.json', '--no-strict')).toEqual(
        says(0, /at 2026-02-03T04:05:06Z[^]*No run writes a key/u),
      );
      expect(await shop.races('f.json')).toEqual(says(4, 'No run writes a key'));
    },
  );

  test('is not named for code that never reads it', async () => {
    const [status, output] = await folderOf({ 'functions/f.js': fn(COUNTS) }).races(
      'f',
      '--strict',
    );
    expect([status, /time|random/u.test(output)]).toEqual([0, false]);
  });
});

describe('Math.random()', () => {
  test.for([
    `if (Math.random() < 0.01) { ${LOSES} }`,
    `if (Math.random() > 0.9999999) { ${LOSES} }`,
    `if (Math.random() < 0.01 && Math.random() > 0.99) { ${LOSES} }`,
    `const id = Array.from({ length: 21 }, () => Math.floor(Math.random() * 36).toString(36)).join('');
await cloud.put('order:' + id, 1); if (Math.random() < 0.001) { ${LOSES} }`,
    `const key = 'shard:' + Math.floor(Math.random() * 64); await cloud.put(key, ((await cloud.get(key)) ?? 0) + 1);`,
  ])('shows the race of `%s` near its lowest or highest value', async (body) => {
    const shop = folderOf({ 'functions/f.js': fn(body) });
    expect(await shop.races('f', '--save', 'f.json')).toEqual(
      says(1, 'This needs Math.random() to return'),
    );
    const { verdict } = await judgeSchedule(
      experiment.parse(JSON.parse(shop.read('f.json'))),
      code,
    );
    expect(verdict?.status).toBe('broken');
  });

  test.for([
    `await cloud.put('order:' + Math.random().toString(36).slice(2, 8), cloud.invocation.id);`,
    `await cloud.put('order:' + Math.floor(Math.random() * 1e4), cloud.invocation.id);`,
    `let id = ''; while (id.length < 6) id += 'abcdefghijklmnopqrstuvwxyz'[Math.floor(Math.random() * 26)];
await cloud.put('link:' + id, cloud.invocation.id);`,
    `const token = Math.random(); await cloud.putIfAbsent('lock', token);
if ((await cloud.get('lock')) === token) await cloud.put('owner', cloud.invocation.id);`,
  ])('makes no race of the generated values in `%s`', async (body) => {
    expect(await folderOf({ 'functions/f.js': fn(body) }).races('f')).toEqual(
      says(0, 'The code calls Math.random()'),
    );
  });

  test('does not keep a loop from ending that draws until it has distinct values', async () => {
    const body = `const picks = new Set(); while (picks.size < 3) picks.add(Math.floor(Math.random() * 49));
await cloud.put('ticket:' + crypto.randomUUID(), [...picks]);`;
    const lottery = folderOf({ 'functions/f.js': fn(body) });
    expect(await lottery.races('f')).toEqual(says(4, 'were not searched completely'));
    expect((await lottery.races('f', '--no-strict'))[0]).toBe(0);
  });

  test('gives no verdict if a rare branch cannot be searched', async () => {
    const shop = folderOf({
      'functions/f.js': fn(
        `${COUNTS} if (Math.random() < 0.001) await fetch('https://log.example/');`,
      ),
    });
    expect(await shop.races('f', '--no-strict')).toEqual(says(0, 'The lowest and highest values'));
    expect(await shop.races('f')).toEqual(says(4, 'no response for GET https://log.example/'));
  });
});

test.for<readonly [string, Files]>([
  [
    'an inline type import',
    {
      'functions/f.ts': `import { type Room, key } from '../lib/quiz.ts';\n${fn(`const room: Room = key; ${LOSES}`)}`,
      'lib/quiz.ts': `export type * from './room.ts'; export const key = 'n';`,
      'lib/room.ts': 'export type Room = string;',
    },
  ],
  [
    'an enum, a parameter property and a top-level await',
    {
      'functions/f.ts': `enum Unit { One = 1 }\nclass Box { constructor(public size: Unit) {} }\nawait 0;\n${fn(LOSES)}`,
      'tsconfig.json': {},
    },
  ],
  [
    'a conditional that looks like an arrow function with a return type',
    { 'functions/f.ts': `const pick = (a: number) => a ? (a) : b => b;\n${fn(LOSES)}` },
  ],
  [
    'JSX',
    {
      'stormglass.json': { functions: { f: { main: 'src/f.tsx' } } },
      'functions/other.js': fn(''),
      'src/f.tsx': `const h = (tag: string) => tag;\n${fn(`${LOSES} return <p />;`)}`,
      'tsconfig.json': { compilerOptions: { jsx: 'react', jsxFactory: 'h' } },
    },
  ],
  [
    'an export through an alias',
    {
      'functions/f.ts': `export { default } from '@/count.ts';`,
      'lib/count.ts': `export enum Unit { One }\n${fn(LOSES)}`,
      'tsconfig.json': { compilerOptions: { paths: { '@/*': ['./lib/*'] } } },
    },
  ],
])('a source with %s is played', async ([, files]) => {
  expect(await folderOf(files).races('f')).toEqual(says(1, 'Lost update'));
});

/** The Lab's examples live in the studio and the server, which are no dependencies of this package. */
async function labExamples() {
  const load = (path: string) =>
    import(new URL(`../../../../../apps/${path}`, import.meta.url).href);
  const { experiments } = await load('server/src/spaces/examples/lab-examples.ts');
  const examples = [
    (await load('studio/src/teach/lab/start/deposit.ts')).deposit,
    (await load('studio/src/teach/lab/start/missing-question.ts')).experiment,
    ...(await Promise.all(Object.values<() => unknown>(experiments).map((make) => make()))),
  ];
  return examples
    .map((example) => experiment.parse(example))
    .map((one) => [one.dag.name, one] as const);
}

/** As *Try to break it* decides: by the experiment's rule, or else by all anomalies. */
async function exitCodeOfPage(example: Experiment): Promise<number> {
  const search: RaceTools['search'] = (searched, isEnough) =>
    new Promise((resolve, reject) => {
      searchExperiment(searched, code, { isBrief: example.rule === undefined }, (resultOf) => {
        if (!isEnough(resultOf())) return;
        resolve(resultOf());
        throw new Error('enough');
      }).then(resolve, reject);
    });
  if (example.rule !== undefined) {
    const conclusion = conclusionOf(await search(example, ({ broken }) => broken > 0));
    return conclusion === 'holds' ? 0 : conclusion === 'broken' ? 1 : 4;
  }
  const finder: RaceFinder = new RaceFinder(
    {
      play: (one) => playExperiment(one, code),
      search: (searched, isEnough) =>
        finder.report.races.length > 0
          ? Promise.reject(new Error('found'))
          : search(searched, isEnough),
    },
    () => undefined,
  );
  await finder.find(ownPairings(example), []);
  if (finder.report.races.length > 0) return 1;
  return racesHeadline(finder.report).startsWith('No race with') ? 0 : 4;
}

test.for(await labExamples())('the example %s has the verdict of the page', async ([, example]) => {
  const sources = example.functions.map(({ name, source }) => [`functions/${name}.js`, source]);
  const shop = folderOf({ ...Object.fromEntries(sources), 'example.json': example }, {});
  const [[status, output], ofPage] = await Promise.all([
    shop.races('example.json', '--no-strict'),
    exitCodeOfPage(example),
  ]);
  expect(status, output).toBe(ofPage);
});

describe('no verdict', () => {
  const wait = {
    nodes: [
      { id: 'ask', wait: {} },
      { id: 'f', function: 'f' },
    ],
    edges: [{ from: 'ask', to: 'f', when: 'result.ok' }],
  };

  test.for<readonly [string, Files, string[], string]>([
    ['nothing-concurrent', { 'functions/f.js': fn('return 1;') }, ['f'], 'side by side'],
    ['unread-key', { 'functions/f.js': fn(COUNTS) }, ['f', '--key', 'm=1'], 'ever reads m'],
    ['no-data', { 'functions/buy.js': BUY }, TEA.slice(0, 2), 'none finds stock:tea'],
    ['failed-runs', { 'functions/f.js': fn(`${LOSES} null.x;`) }, ['f'], 'Every run of f failed'],
    [
      'failed-runs',
      { 'functions/f.js': fn(COUNTS), 'functions/g.js': fn(`${LOSES} null.x;`) },
      ['f', '--with', 'g'],
      'Every run of g failed',
    ],
    [
      'idle-run',
      {
        'functions/f.js': fn(COUNTS),
        'functions/g.js': fn(
          `if ((await cloud.hmac('HOOK', 'x')) !== 'abc') return { statusCode: 401 }; ${LOSES}`,
        ),
      },
      ['f', '--with', 'g'],
      '401',
    ],
    [
      'missing-callee',
      { 'functions/f.js': fn(`${COUNTS} await cloud.invoke('gone').catch(() => {});`) },
      ['f'],
      'calls gone',
    ],
    [
      'blind-spot',
      { 'functions/f.js': fn(LOSES), 'dags/d.json': wait },
      ['d'],
      'what follows a wait',
    ],
    [
      'blind-spot',
      {
        'functions/f.js': fn(COUNTS),
        'functions/g.js': 'export default () => {}',
        'triggers/watch.json': { function: 'g', key: { prefix: 'n' } },
      },
      ['f'],
      'Not judged: the runs',
    ],
  ])('for %s: %$', async ([cause, files, args, part]) => {
    const [status, output] = await folderOf(files).races(...args, '--json');
    expect([status, JSON.parse(output).verdict]).toEqual([4, 'no-verdict']);
    const causes: { cause: string; text: string }[] = JSON.parse(output).searches[0].causes;
    expect(causes.find((candidate) => candidate.cause === cause)?.text).toContain(part);
  });

  test('for a run that sleeps so often that it wakes only last, whereas fewer sleeps show the race', async () => {
    const after = (sleeps: number) =>
      folderOf({ 'functions/f.js': fn(`${'await cloud.sleep(10);'.repeat(sleeps)} ${LOSES}`) });
    expect(await after(2).races('f')).toEqual(says(1, 'functions/f.js:2'));
    expect(await after(3).races('f')).toEqual(says(4, '--allow poll'));
  });

  test('for a DAG that pauses so often that it wakes only last', async () => {
    const repeat = { while: 'result < 4', waitMs: 1_000 };
    const shop = folderOf({
      'functions/f.js': 'export default (previous = 0) => previous + 1;',
      'functions/g.js': fn(LOSES),
      'dags/d.json': {
        nodes: [
          { id: 'f', function: 'f', repeat: { ...repeat, into: 'previous' } },
          { id: 'g', function: 'g' },
        ],
        edges: [{ from: 'f', to: 'g' }],
      },
    });
    expect(await shop.races('dags/d')).toEqual(says(4, '--allow poll'));
  });

  test('for a rival that finds no data, though the first run writes', async () => {
    const shop = folderOf({
      'functions/f.js': fn(COUNTS),
      'functions/g.js': fn(`if (await cloud.get('order')) { ${LOSES} }`),
    });
    expect(await shop.races('f', '--with', 'g')).toEqual(
      says(4, 'g writes nothing, and finds no order'),
    );
    expect((await shop.races('f', '--with', 'g', '--key', 'order=1'))[0]).toBe(1);
  });

  test('for a blind spot under a rule of one’s own', async () => {
    const shop = folderOf({
      'functions/f.js': fn(`await cloud.put('k', 1, { ttlMs: 60_000 });`),
      'rule.js': `export default ({ keys }) => keys.k === 1`,
    });
    expect(await shop.races('f', '--rule', 'rule.js')).toEqual(says(4, '--allow expiry'));
  });

  test('for a failure that starts a trigger', async () => {
    const shop = folderOf({
      'functions/buy.js': FIXED_BUY,
      'functions/undo.js': fn(LOSES),
      'triggers/undo.json': { function: 'undo', failure: { function: 'buy' } },
    });
    expect(await shop.races(...TEA)).toEqual(says(4, 'triggers/undo'));
  });

  test('until requests have responses, and the blind spots are accepted by name', async () => {
    const shop = folderOf({
      'functions/f.js': fn(`await fetch('https://pay.example/rates');
${COUNTS} await cloud.start('g');`),
      'functions/g.js': fn(LOSES),
      'responses.json': [{ url: 'https://pay.example/*', body: {} }],
    });
    const mocked = ['f', '--responses', 'responses.json'];
    expect(await shop.races('f', '--allow', 'fetch,start')).toEqual(
      says(4, 'no response for GET https://pay.example/rates'),
    );
    expect(await shop.races(...mocked, '--allow', 'fetch')).toEqual(says(4, '--allow start'));
    expect(await shop.races(...mocked, '--allow', 'fetch,start')).toEqual(says(0, 'Not judged'));
  });

  test('for a search that is cut off', async () => {
    const merges = `for (const key of 'abcdefgh') {
  await cloud.merge(key, cloud.lattice.counter(1));
  await cloud.flush();
}`;
    expect(await folderOf({ 'functions/f.js': fn(merges) }).races('f')).toEqual(
      says(4, /cut off.*--budget 5 tries more/u),
    );
  });
});

test('Ctrl-C ends the command with its search', async () => {
  const { start } = folderOf({ 'functions/spin.js': fn('for (;;);') });
  const child = start('spin');
  // The search is a process of its own, and shares the command's standard error.
  await vi.waitUntil(
    () => spawnSync('pgrep', ['-P', String(child.pid), '-f', 'races-main']).status === 0,
  );
  child.kill('SIGINT');
  expect(await once(child, 'close')).toEqual([130, null]);
});

describe('a refusal', () => {
  const shop = folderOf({
    'functions/buy.js': BUY,
    'functions/broken.js': 'export default () => {\n  return (;\n}',
    'functions/train.py': 'def main(): pass',
    'functions/spin.js': fn('for (;;);'),
    'dags/order.json': { nodes: [{ id: 'take', function: 'buy' }] },
  });

  test.for<readonly [string[], string]>([
    [['train'], 'train is a Python function'],
    [['broken'], 'functions/broken.js:2:'],
    [['spin'], 'The function spin computed for 10 s'],
    [['buy'], 'buy needs a value for item'],
    [['bye'], 'no function or DAG bye'],
    [['order', '{"item": "tea"}'], 'by node'],
    [['dags/order.json'], 'write dags/order'],
    [[...TEA, '--level', 'strict'], 'takes one of lww'],
    [[...TEA, '--budget', 'more'], 'from 1 to 100'],
    [[...TEA, '--allow', 'all'], 'takes some of'],
    [[...TEA, '--key', 'name=Ada'], 'A string needs quotes'],
    [[...TEA, '--save', 'dags/order.json'], 'replaces only a saved test'],
  ])('of %j', async ([args, part]) => {
    expect(await shop.races(...args)).toEqual(says(2, part));
  });
});
