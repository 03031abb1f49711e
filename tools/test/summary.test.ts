import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectRoot } from '../launch/toolchain.mjs';
import { playwrightResults, vitestResults } from './reports.mjs';
import { failureLines, slowestFileLines, soakLines, summaryLines } from './summary.mjs';

test('a failed story is named with its message and its place', () => {
  const noise = Array.from({ length: 20 }, (_, line) => `waiting ${line}`);
  const message = [
    '\u001B[31mError: not visible\u001B[39m',
    '',
    ...noise,
    'at /x/e2e/a.spec.ts:7:3',
  ];
  const spec = (title: string, ok: boolean) => ({
    title,
    file: 'a.spec.ts',
    tests: [
      {
        status: ok ? 'expected' : 'unexpected',
        results: [{ duration: 1, errors: ok ? [] : [{ message: message.join('\n') }] }],
      },
    ],
  });
  const suites = [{ specs: [spec('holds', true)], suites: [{ specs: [spec('breaks', false)] }] }];
  const config = { rootDir: join(projectRoot, 'e2e') };
  const lines = failureLines(playwrightResults({ config, suites, errors: [] }));
  expect(lines.slice(1, 4)).toEqual([
    'Failed',
    '  e2e/a.spec.ts  breaks',
    '    Error: not visible',
  ]);
  expect(lines.slice(-2)).toEqual(['    waiting 6', '    at /x/e2e/a.spec.ts:7:3']);
});

test('a failed unit test and a file that does not load are named', () => {
  const assertionResults = [
    { status: 'passed', fullName: 'holds', failureMessages: [] },
    { status: 'failed', fullName: 'breaks', failureMessages: ['1 is not 2'] },
  ];
  const file = (name: string, status: string, message = '') => ({
    name: join(projectRoot, name),
    status,
    message,
    assertionResults: [],
  });
  const testResults = [
    { ...file('a.test.ts', 'failed'), assertionResults },
    file('b.test.ts', 'failed', 'no such module'),
    file('c.test.ts', 'passed'),
  ];
  expect(failureLines(vitestResults({ testResults })).slice(2)).toEqual([
    '  a.test.ts  breaks',
    '    1 is not 2',
    '  b.test.ts',
    '    no such module',
  ]);
});

test('without failures there is no heading', () => {
  expect(failureLines([])).toEqual([]);
});

test('the files of both runners are ranked together, with their nested suites', () => {
  const testResults = [1, 8].map((n) => ({
    name: join(projectRoot, `${n}.test.ts`),
    status: 'passed',
    message: '',
    assertionResults: [
      { status: 'passed', fullName: '', duration: n * 1_000, failureMessages: [] },
    ],
  }));
  const tests = [{ status: 'expected', results: [{ duration: 1_200, errors: [] }] }];
  const suite = { specs: [{ file: 'a.spec.ts', title: '', tests }] };
  const config = { rootDir: join(projectRoot, 'e2e') };
  const results = [
    ...vitestResults({ testResults }),
    ...playwrightResults({ config, suites: [{ ...suite, suites: [suite] }], errors: [] }),
  ];
  expect(slowestFileLines(results, 2).slice(2)).toEqual([
    '    8.0 s  8.test.ts',
    '    2.4 s  e2e/a.spec.ts',
  ]);
  expect(slowestFileLines([], 2)).toEqual([]);
});

test('the summary has the time of each stage, and names slow, skipped and unchanged parts', () => {
  const base = { file: 'a.test.ts', message: '' };
  const results = [
    { ...base, title: 'crawls', status: 'passed', durationMs: 21_000 },
    { ...base, title: 'needs a jail', status: 'skipped', durationMs: 0 },
  ] as const;
  const stages = [
    { name: 'lint', durationMs: 0, results: [], unchanged: 1, ran: 0 },
    { name: 'unit', durationMs: 22_000, results, unchanged: 3, ran: 1 },
  ];
  const lines = summaryLines(stages, { suite: 'quick', durationMs: 23_000 });
  expect(lines.slice(3)).toEqual([
    '',
    'Tests above 20 s, which may belong in test:long',
    '   21.0 s  a.test.ts  crawls',
    '',
    'Skipped, so not proved on this machine',
    '  a.test.ts  needs a jail',
    '',
    '-      lint         0.0 s  unchanged',
    'ok     unit        22.0 s  1 passed, 1 skipped, 3 unchanged files left out',
    '       all of it   23.0 s',
    '',
    'tests: 1 passed, 0 failed',
  ]);
});

test('the soak names the command that plays a finding again, and the stages that had no time', () => {
  const stage = (name: string, status: string) => ({ name, results: [{ status }] });
  const passed = { seed: '7', stages: [stage('unit', 'passed'), stage('sweep', 'passed')] };
  const failed = { seed: '8', stages: [stage('unit', 'passed'), stage('sweep', 'failed')] };
  expect(soakLines([passed], ['unit', 'sweep', 'soak'])).toEqual([
    'seeds: 7',
    'The time was over before these stages: soak',
  ]);
  const lines = soakLines([passed, failed], ['unit', 'sweep']);
  expect(lines.filter((line) => line.includes('test:soak'))).toEqual([
    '  STORMGLASS_SEED=8 npm run test:soak -- sweep',
  ]);
  expect(lines.join('\n')).toContain('regressions');
});
