import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { reported } from './benchmarks.ts';
import { Context } from '../harness/context.ts';
import type { Benchmark, Result } from '../harness/benchmark.ts';
import { afterRefusal } from '../harness/until-taken.ts';
import type { Ratio } from '../measurements/ratios.ts';
import { ratiosResult } from '../measurements/results.ts';
import { RESULTS_PAGE, updateManual } from '../report/manual.ts';
import { parseOptions } from './options.ts';
import { renderPage } from '../report/page.ts';
import { amend, missingIn, newReport, readReport, type Report } from '../report/report.ts';
import { runParts } from './run-parts.ts';
import { runBenchmark } from './run-benchmark.ts';

const result: Result = {
  workload: 'A workload.',
  differences: ['Redis <keeps> nothing.'],
  tables: [{ head: ['Case', 'Ratio'], rows: [['<keeps>', '0.31']] }],
  plots: [
    {
      kind: 'bars',
      title: 'Latency',
      unit: 'ms',
      bars: [{ name: 'Stormglass', median: 1.234, p99: 5_678.9, samples: 5 }],
    },
    { kind: 'counts', title: 'Anomalies', unit: 'runs', counts: [{ name: 'causal', count: 0 }] },
    {
      kind: 'lines',
      title: 'Rates',
      x: { title: 'seconds' },
      y: { title: 'calls', scale: 'log' },
      lines: [{ name: 'Redis', points: [0, 1, 2].map((x) => ({ x, y: 10 * x })) }],
      events: [{ x: 1, label: 'killed' }],
      threshold: { y: 15, label: 'objective' },
    },
  ],
};

const benchmarkOf = (name: string, run: Benchmark['run']): Benchmark => ({
  name,
  title: name,
  published: { text: 'Fast.', source: 'A paper' },
  run,
});
const good = benchmarkOf('good', async (context) => {
  await context.attempt('Dask', () => Promise.reject(new Error('no Python')));
  await afterRefusal(0);
  await context.warmUp([{ name: 'warmed', call: async () => 0 }], { calls: 40_000, clients: 1 });
  return result;
});
const bad = benchmarkOf('bad', async (context) => {
  await context.attempt('Stormglass', () => Promise.reject(new Error('answered 24')));
  return result;
});

async function reportOf(evaluations: readonly Benchmark[]): Promise<Report> {
  const how = { quick: true, signal: new AbortController().signal, print: () => undefined };
  const sections = [];
  for (const evaluation of evaluations) sections.push(await runBenchmark(evaluation, how));
  return JSON.parse(JSON.stringify({ ...newReport(true, 0), sections }));
}

test('contestants alternate, and one that fails loses all its turns', async () => {
  const context = new Context(true, () => undefined);
  const order: string[] = [];
  const turns = await context.inTurns(
    [{ name: 'a' }, { name: 'b' }],
    3,
    async ({ name }, round) => {
      order.push(name);
      if (name === 'b' && round === 2) throw new Error('wrong answer');
      return round;
    },
  );
  expect(order.join('')).toBe('ababa');
  expect([...turns]).toEqual([[{ name: 'a' }, [1, 2, 3]]]);
  expect(context.leftOut).toEqual([{ name: 'b', reason: 'wrong answer' }]);
});

test('an interruption cleans up in reverse', async () => {
  const interruption = new AbortController();
  const ended: string[] = [];
  const endless = benchmarkOf('endless', (context) => {
    context.defer(() => ended.push('server'));
    context.defer(() => Promise.reject(new Error('already closed')));
    context.defer(() => ended.push('client'));
    interruption.abort();
    return Promise.withResolvers<Result>().promise;
  });
  const how = { quick: true, signal: interruption.signal, print: () => undefined };
  expect(await runBenchmark(endless, how)).toBeUndefined();
  expect(ended).toEqual(['client', 'server']);
});

test('a run continues after a part that crashes, has the others on disk, and lacks only that one', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-run-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [main, file] = [join(folder, 'main.mjs'), join(folder, 'run.json')];
  await writeFile(
    main,
    `const [name] = process.argv.slice(2);
    if (name === 'b') process.exit(3);
    process.send({ section: { name, status: 'measured' }, versions: {} }, () => process.exit());`,
  );
  const all = ['a', 'b', 'c', 'd'].map((name) => benchmarkOf(name, good.run));
  await runParts(
    { main, file, all, chosen: all.slice(0, 3), earlier: undefined, quick: false },
    new AbortController().signal,
  );
  const saved = await readReport(file);
  expect(saved.sections[1]).toMatchObject({ name: 'b', reason: 'It ended with exit code 3.' });
  expect(missingIn(saved, all).map(({ name }) => name)).toEqual(['b', 'd']);
});

test('the page draws each kind of plot, names what failed or is missing, and loads nothing', async () => {
  const page = await renderPage(await reportOf([bad, good]));
  for (const text of ['1.23 / 5,679*', 'causal', 'Redis', 'killed', 'objective'])
    expect(page).toContain(`>${text}</text>`);
  expect(page).toContain('failed:</strong> Stormglass: answered 24');
  expect(page).toContain('Dask is left out:</strong> no Python');
  expect(page).toContain('Source: A paper');
  expect(page).toContain('<td>0.31</td>');
  expect(page).toContain('after one refusal with 503');
  expect(page).not.toMatch(/NaN|<keeps>|<script|src=|href="[^#]/u);
});

/** A page with an outdated block for the run and for each name, in a folder that ends with the test. */
async function pageWith(...names: readonly string[]): Promise<{ file: string; images: string }> {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-manual-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'results/page');
  await mkdir(join(folder, 'results'));
  const blockOf = (name: string) =>
    `Kept $&\n<!-- ${name} -->\nOutdated ${name}\n<!-- end of ${name} -->\n`;
  await writeFile(file, ['run', ...names].map(blockOf).join(''));
  return { file, images: join(folder, 'images/evaluation') };
}

test('a whole run replaces every figure of the manual, and names its machine once', async () => {
  const { file, images } = await pageWith('good');
  await updateManual(file, await reportOf([good]), [good]);
  const page = await readFile(file, 'utf8');
  expect(page).toMatch(
    /^Kept \$&.*A quick run.*Kept \$&.*at `serializable`.*good-3\.svg.*Dask is left out/su,
  );
  expect(page).toMatch(
    /\| 0\.31 \|.*The first 1,000 calls \| Mean ms.*2,000 calls.*one refusal with 503/su,
  );
  expect(page.match(/A quick run|Outdated/gu)).toEqual(['A quick run']);
  expect(await readdir(images)).toHaveLength(3);
});

test('a part of a run replaces only its sections and plots, which name their machine and level', async () => {
  const { file, images } = await pageWith('good', 'bad');
  await updateManual(file, await reportOf([good, bad]), [good, bad]);
  const weak: Benchmark = {
    ...good,
    level: 'lww',
    run: async () => ({ plots: result.plots?.slice(2) ?? [] }),
  };
  await updateManual(file, await reportOf([weak]), [good, bad]);
  expect((await readFile(file, 'utf8')).match(/Outdated \w+|at `\w+`|A quick run/gu)).toEqual([
    'Outdated run',
    'at `lww`',
    'A quick run',
    'Outdated bad',
  ]);
  expect(await readdir(images)).toEqual(['good-1.svg']);
});

test('a section that was measured on another commit than its run says so', async () => {
  const { file } = await pageWith('good');
  const run = await reportOf([good]);
  await updateManual(file, amend(run, { ...run, versions: { Stormglass: 'later' } }, [good]), [
    good,
  ]);
  expect(await readFile(file, 'utf8')).toMatch(/<!-- good -->.*Stormglass later\./su);
  expect(amend(run, run, [good])).toEqual(run);
});

test("the manual's page has a place for every benchmark with results", async () => {
  const marks = (await readFile(RESULTS_PAGE, 'utf8')).match(/(?<=<!-- end of )\S+/gu);
  expect(marks).toEqual(['run', ...reported.map(({ name }) => name)]);
});

test('a case has one figure beside all its baselines', () => {
  const figuresAt = (callsPerSecond: number): Ratio['own'] => ({
    callsPerSecond,
    firstPerSecond: callsPerSecond / 4,
    cpuUs: 1e6 / callsPerSecond,
    serverUs: 0,
    medianUs: 1_000,
    growth: 1,
    refusals: 0,
  });
  const ratios = Object.entries({ workerd: 5_000, bare: 20_000 }).map(
    ([baseline, rate]): Ratio => ({
      name: 'f',
      clients: 32,
      warmUpCalls: 20_000,
      baseline,
      server: 'bare',
      isBesideItself: false,
      own: figuresAt(4_000),
      beside: figuresAt(rate),
    }),
  );
  expect(ratiosResult({ ratios, leftOut: [] }).tables?.[0]?.rows).toEqual([
    ['f', '32', '4,000', '1', '250', 'workerd', '0.80', '1.25'],
    ['', '', '', '', '', 'bare', '0.20', '5.00'],
  ]);
});

const other = benchmarkOf('other', good.run);
const optionsOf = (line: string, env = {}) =>
  parseOptions(
    line.split(' '),
    { INIT_CWD: '/here', ...env },
    { all: [good, bad, other], usual: [good, bad], out: 'evaluation' },
  );

test('the command line is read as people type it', () => {
  expect(optionsOf('')).toMatchObject({
    chosen: [good, bad],
    quick: false,
    out: '/here/evaluation',
  });
  expect(optionsOf('Bad, --out a.html')).toMatchObject({ chosen: [bad], out: '/here/a' });
  expect(optionsOf('other').chosen).toEqual([other]);
  expect(optionsOf('--evaluate').chosen).toEqual([good, bad, other]);
  expect(optionsOf('--resume')).toMatchObject({ chosen: [good, bad], resume: true });
  expect(optionsOf('--from /runs/a.json').out).toBe('/runs/a');
  expect(optionsOf('all', { npm_config_quick: 'true' }).quick).toBe(true);
  expect(() => optionsOf('god')).toThrow('no benchmark "god"');
  expect(() => optionsOf('--fast')).toThrow(/'--fast'\.$/u);
});
