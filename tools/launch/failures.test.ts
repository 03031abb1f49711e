import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failureLines, playwrightFailures, vitestFailures } from './failures.mjs';
import { projectRoot } from './toolchain.mjs';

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
    ok,
    file: 'a.spec.ts',
    tests: [{ results: [{ errors: ok ? [] : [{ message: message.join('\n') }] }] }],
  });
  const suites = [{ specs: [spec('holds', true)], suites: [{ specs: [spec('breaks', false)] }] }];
  const config = { rootDir: join(projectRoot, 'e2e') };
  const lines = failureLines(playwrightFailures({ config, suites }));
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
  expect(failureLines(vitestFailures({ testResults })).slice(2)).toEqual([
    '  a.test.ts  breaks',
    '    1 is not 2',
    '  b.test.ts',
    '    no such module',
  ]);
});

test('without failures there is no heading', () => {
  expect(failureLines([])).toEqual([]);
});
