import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import type { Ratio } from '../measurements/ratios.ts';
import { amend, type Report } from '../report/report.ts';
import { type BenchSection, performancePage } from './page.ts';
import { pageParts } from './parts.ts';
import { ratiosText } from './texts.ts';

const reportOf = (...sections: BenchSection[]): Report<BenchSection> => ({
  startedAt: '2026-01-02T03:04:05Z',
  quick: false,
  machine: { cpu: 'A CPU', cores: 2, memoryGb: 8, system: 'Linux', load: 0.1 },
  versions: { Node: '24' },
  sections,
});
const measured = (name: string, result: number): BenchSection => ({
  name,
  seconds: 60,
  status: 'measured',
  result,
});

const names = ['class', 'cluster'];
const parts = names.map((name) => ({
  name,
  paragraphsOf: (figures: unknown) => [`${name} costs $& ${JSON.stringify(figures)}.`],
}));
const page = ['run', ...names]
  .map((name) => `Kept\n<!-- ${name}: written -->\nOutdated\n<!-- end of ${name} -->\n`)
  .join('');
const run = reportOf(measured('class', 1), {
  name: 'cluster',
  seconds: 0,
  status: 'failed',
  reason: 'no PostgreSQL',
});

test('a failed bench takes its old figures off the page, and leaves the others theirs', () => {
  const written = performancePage(page, run, parts);
  expect(written).toMatch(/Kept.*A CPU.*Kept.*class costs \$& 1\..*Kept.*failed.*no PostgreSQL/su);
  expect(written).not.toContain('Outdated');
  expect(performancePage(written, run, parts)).toBe(written);
});

test('the page names a bench that was measured after the run', () => {
  const amended = amend(run, reportOf(measured('cluster', 2)), names);
  expect(performancePage(page, amended, parts)).toMatch(
    /afterwards: cluster\..*class costs \$& 1.*cluster costs \$& 2/su,
  );
});

test('a run that lacks a bench, or a page that lacks its marks, is refused', () => {
  expect(() => performancePage(page, reportOf(measured('class', 1)), parts)).toThrow(
    'lacks cluster',
  );
  expect(() => performancePage('', run, parts)).toThrow('lacks <!-- run -->');
});

test('only a bench that repeated refused calls says so', () => {
  const refused = reportOf({ ...measured('class', 1), refusals: 3 }, measured('cluster', 2));
  expect(performancePage(page, refused, parts).match(/\w+ costs|3 refusals|503/gu)).toEqual([
    'class costs',
    '3 refusals',
    '503',
    'cluster costs',
  ]);
});

test("the manual's page has a place for every bench of the whole run", async () => {
  const manual = await readFile(
    new URL('../../../docs/results/performance.md', import.meta.url),
    'utf8',
  );
  const failed = pageParts.map(({ name }): BenchSection => ({
    name,
    seconds: 0,
    status: 'failed',
    reason: 'no time',
  }));
  const written = performancePage(manual, reportOf(...failed), pageParts);
  expect(written.match(/no time/gu)).toHaveLength(pageParts.length);
});

const figuresAt = (callsPerSecond: number): Ratio['own'] => ({
  callsPerSecond,
  firstPerSecond: callsPerSecond / 4,
  cpuUs: 1e6 / callsPerSecond,
  serverUs: 0,
  medianUs: 1_000,
  growth: 1,
  refusals: 0,
});
const compositionBeside = (baseline: string, rate: number): Ratio => ({
  name: 'f(g(x)), traced',
  clients: 32,
  warmUpCalls: 20_000,
  baseline,
  server: 'bare',
  isBesideItself: false,
  own: figuresAt(4_000),
  beside: figuresAt(rate),
});

test('a case has one figure beside all its baselines', () => {
  const bare = compositionBeside('bare route', 20_000);
  const ratios = [compositionBeside('workerd', 5_000), bare];
  const [table, ...rest] = ratiosText({ ratios, leftOut: [] });
  expect(table?.split('\n').slice(2)).toEqual([
    '| f(g(x)), traced | 32 | 4,000 | 1 | 250 | workerd | 0.80 | 1.25 |',
    '|  |  |  |  |  | bare route | 0.20 | 5.00 |',
  ]);
  expect(rest.join()).toMatch(
    /\| 1,000 \| 0\.25 \| workerd \| 1,250 \|.*warmed up with 20,000 calls/su,
  );
});
