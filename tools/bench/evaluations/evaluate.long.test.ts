import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Context } from '../harness/context.ts';
import type { Evaluation, Result } from '../harness/evaluation.ts';
import { afterRefusal } from '../harness/until-taken.ts';
import { updateManual, updateSections } from '../report/manual.ts';
import { parseOptions } from './options.ts';
import { renderPage } from '../report/page.ts';
import { missingIn, newReport, readReport, type Report } from '../report/report.ts';
import { runParts } from '../report/run-parts.ts';
import { runEvaluation } from './run-evaluation.ts';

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

const evaluationOf = (name: string, run: Evaluation['run']): Evaluation => ({
  name,
  title: name,
  published: { text: 'Fast.', source: 'A paper' },
  run,
});
const good = evaluationOf('good', async (context) => {
  await context.attempt('Dask', () => Promise.reject(new Error('no Python')));
  await afterRefusal(0);
  await context.warmUp([{ name: 'warmed', call: async () => 0 }], { calls: 40_000, clients: 1 });
  return result;
});
const bad = evaluationOf('bad', async (context) => {
  await context.attempt('Stormglass', () => Promise.reject(new Error('answered 24')));
  return result;
});

async function reportOf(evaluations: readonly Evaluation[]): Promise<Report> {
  const how = { quick: true, signal: new AbortController().signal, print: () => undefined };
  const sections = [];
  for (const evaluation of evaluations) sections.push(await runEvaluation(evaluation, how));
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
  const endless = evaluationOf('endless', (context) => {
    context.defer(() => ended.push('server'));
    context.defer(() => Promise.reject(new Error('already closed')));
    context.defer(() => ended.push('client'));
    interruption.abort();
    return Promise.withResolvers<Result>().promise;
  });
  const how = { quick: true, signal: interruption.signal, print: () => undefined };
  expect(await runEvaluation(endless, how)).toBeUndefined();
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
  const names = ['a', 'b', 'c'];
  await runParts(
    { main, file, names, chosen: names, earlier: undefined, quick: false, sectionOf: (one) => one },
    new AbortController().signal,
  );
  const saved = await readReport(file);
  expect(saved.sections[1]).toMatchObject({ name: 'b', reason: 'It ended with exit code 3.' });
  expect(missingIn(saved, [...names, 'd'])).toEqual(['b', 'd']);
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

test("the manual takes a whole run's figures in place of the old ones, keeps its conclusions, and refuses a part", async () => {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-manual-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'results/page');
  await mkdir(join(folder, 'results'));
  const before = '## good\n\n**Result.** It costs $& more,\nin two lines.\n\nOutdated';
  await writeFile(file, `Before\n<!-- results -->\n${before}\n<!-- end of results -->\nAfter`);
  const report = await reportOf([bad, good]);
  await expect(updateManual(file, report, [bad, good])).rejects.toThrow('no result for bad');
  await updateManual(file, report, [good]);
  const page = await readFile(file, 'utf8');
  expect(page).toMatch(
    /^Before.*A quick run.*It costs \$& more,\nin two lines.*good-3\.svg.*Dask is left out.*After$/su,
  );
  expect(page).toMatch(/## good\n\n\*\*Result\.\*\* It costs.*\| 0\.31 \|.*one refusal with 503/su);
  expect(page).toMatch(/The first 1,000 calls \| Mean ms.*\| warmed \|.*take turns: 2,000 calls/su);
  expect(page).not.toContain('Outdated');
  expect(await readdir(join(folder, 'images/evaluation'))).toHaveLength(3);
});

test('a part of a run replaces only its sections and plots', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-manual-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'results/page');
  await mkdir(join(folder, 'results'));
  await writeFile(file, '<!-- results -->\n<!-- end of results -->\n\n## Method');
  const saying = (name: string, text: string, plots: number) =>
    evaluationOf(name, async () => ({
      ...result,
      workload: text,
      plots: result.plots.slice(0, plots),
    }));
  const all = [saying('a', 'Old a', 2), saying('b', 'Old b', 1), saying('c', 'Old c', 0)];
  const whole = await reportOf(all);
  await updateManual(file, whole, all);

  const part = await reportOf([
    saying('a', 'New $& a', 0),
    bad,
    saying('c', 'New c', 0),
    saying('d', 'New d', 0),
  ]);
  await updateSections(file, part);
  const page = await readFile(file, 'utf8');
  expect(page.match(/^## \w+|(?:Old|New).*|Measured again|end of results/gmu)?.join()).toBe(
    '## a,New $& a,Measured again,## b,Old b,## c,New c,Measured again,## d,New d,Measured again,end of results,## Method',
  );
  expect(await readdir(join(folder, 'images/evaluation'))).toEqual(['b-1.svg']);
});

const optionsOf = (line: string, env = {}) =>
  parseOptions(line.split(' '), { INIT_CWD: '/here', ...env }, [good, bad]);

test('the command line is read as people type it', () => {
  expect(optionsOf('')).toMatchObject({
    chosen: [good, bad],
    quick: false,
    out: '/here/evaluation',
  });
  expect(optionsOf('Bad, --out a.html')).toMatchObject({ chosen: [bad], out: '/here/a' });
  expect(optionsOf('--resume')).toMatchObject({ chosen: [good, bad], resume: true });
  expect(optionsOf('--from /runs/a.json').out).toBe('/runs/a');
  expect(optionsOf('all', { npm_config_quick: 'true' }).quick).toBe(true);
  expect(() => optionsOf('god')).toThrow('no evaluation "god"');
  expect(() => optionsOf('--fast')).toThrow(/'--fast'\.$/u);
});
