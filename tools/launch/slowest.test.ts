import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playwrightTimings, slowestLines, vitestTimings } from './slowest.mjs';
import { projectRoot } from './toolchain.mjs';

test('the files of both runners are ranked together, with their nested suites', () => {
  const testResults = [2, 9].map((n) => ({
    name: join(projectRoot, `${n}.test.ts`),
    startTime: 1_000,
    endTime: n * 1_000,
  }));
  const suite = { file: 'a.spec.ts', specs: [{ tests: [{ results: [{ duration: 1_200 }] }] }] };
  const config = { rootDir: join(projectRoot, 'e2e') };
  const timings = [
    ...vitestTimings({ testResults }),
    ...playwrightTimings({ config, suites: [{ ...suite, suites: [suite] }] }),
  ];
  expect(slowestLines('Files', timings, 2)).toEqual([
    '',
    'Files',
    '    8.0 s  9.test.ts',
    '    2.4 s  e2e/a.spec.ts',
  ]);
  expect(slowestLines('Files', [], 2)).toEqual([]);
});
