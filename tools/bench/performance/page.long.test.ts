import { expect, test } from 'vitest';
import { amend, type Report } from '../report/report.ts';
import { type BenchSection, performancePage } from './page.ts';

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
