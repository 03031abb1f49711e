import { describe, expect, test } from 'vitest';
import { costProblems, COSTS_FILE, costsFromNotes, shareByDuration } from '../test/costs.mjs';
import { Checkout } from '../test/inputs.mjs';
import { quickTestStages } from '../test/stages.mjs';
import { fileText, repositoryFiles, repositoryRoot } from './repository.ts';
import { borderProblems, STARTS_ON_DEMAND } from './suite-border.ts';

const texts = new Map(repositoryFiles().map(({ path, text }) => [path, text]));
const quickFiles = quickTestStages(new Checkout(repositoryRoot)).flatMap(({ files }) => files);

test('no quick test reaches what only a long test may use', () => {
  // End-to-end tests have a server by their nature.
  const inOneProcess = quickFiles.filter((path) => !path.startsWith('e2e/'));
  expect(inOneProcess.length).toBeGreaterThan(100);
  expect(borderProblems(inOneProcess, texts)).toEqual([]);
  expect(STARTS_ON_DEMAND.filter((path) => !texts.has(path))).toEqual([]);
});

// A table that fails must not keep `npm run test:costs` from rewriting it.
const isMeasuring = process.env['STORMGLASS_COST_NOTES'] !== undefined;

test.skipIf(isMeasuring)('the quick tests cost less than their fixed sum', () => {
  const table = new Map(Object.entries(JSON.parse(fileText(COSTS_FILE))));
  expect(costProblems(quickFiles, table)).toEqual([]);
});

describe('the border', () => {
  const TEST = 'packages/node/src/new.test.ts';
  const planted = new Map(texts)
    .set('packages/node/src/helper.ts', "import { fork } from 'node:child_process';")
    .set('packages/node/src/entry.ts', "export * from './helper.ts';");
  const problemsOf = (text) => borderProblems([TEST], planted.set(TEST, text));

  test('names the way to a process, and what to do', () => {
    expect(problemsOf("import { help } from './helper.ts';")).toEqual([
      `${TEST} → packages/node/src/helper.ts → node:child_process, which starts processes. ` +
        'A quick test may not: move the tests that need this to new.long.test.ts.',
    ]);
  });

  test.each([
    ["import { spawnSync } from 'node:child_process';", 'starts processes'],
    ["const { exec } = await import('child_process');", 'starts processes'],
    ["import { help } from './entry.ts';", 'starts processes'],
    ["import { runProgram } from '@stormglass/node';", 'starts processes'],
    ["import { LocalPostgres } from '@stormglass/node';", 'needs PostgreSQL'],
    ["import { ServerProcess } from '../../../e2e/drivers/server-process.ts';", 'starts processes'],
    ["import { ThreadPool as Pool } from '@stormglass/node';", 'starts threads'],
    ["import threads from 'node:worker_threads';", 'starts threads'],
    ["import { openPostgresEngine } from '@stormglass/node';", 'needs PostgreSQL'],
    ["import { drawScenario } from '../../simulator/src/workload/workload.ts';", 'for a sweep'],
    ["import { searchExperiment } from '@stormglass/lab';", 'searches'],
    ["import { setTimeout as sleep } from 'node:timers/promises';", 'a real timer'],
    ['await new Promise((resolve) => setTimeout(resolve, 200));', 'a real timer'],
  ])('refuses %s', (text, reason) => {
    expect(problemsOf(text)).toEqual([expect.stringContaining(reason)]);
  });

  test.each([
    "import { storedCodec } from '@stormglass/node';",
    "import type { ChildProcess } from 'node:child_process';",
    "import { MessageChannel } from 'node:worker_threads';",
    "import { setImmediate } from 'node:timers/promises';",
    'vi.useFakeTimers(); setTimeout(wake, 200);',
    "const source = 'setTimeout(wake, 200)';",
  ])('allows %s', (text) => {
    expect(problemsOf(text)).toEqual([]);
  });
});

describe('the table of costs', () => {
  test('counts an unlisted file as one second, and refuses a sum of 450', () => {
    const table = new Map([['a', 449]]);
    expect(costProblems(['a'], table)).toEqual([]);
    expect(costProblems(['a', 'b'], table)).toEqual([expect.stringContaining('cost 450')]);
  });

  test('refuses the row of a file that is gone, and a cost below zero', () => {
    expect(costProblems(['a'], new Map(Object.entries({ a: -1, gone: 1 })))).toEqual([
      expect.stringContaining('a needs a number'),
      expect.stringContaining('gone is no quick test file'),
    ]);
  });

  test('gives a file what its process has used since the file before', () => {
    const costs = costsFromNotes([
      { path: 'a', pid: 1, usedS: 2 },
      { path: 'b', pid: 2, usedS: 3 },
      { path: 'c', pid: 1, usedS: 7 },
    ]);
    expect(Object.fromEntries(costs)).toEqual({ a: 2, b: 3, c: 5 });
  });

  test('shares the cost of an end-to-end stage among its files by duration', () => {
    const results = ['a', 'b', 'a', 'a'].map((file) => ({ file, durationMs: 100 }));
    expect(Object.fromEntries(shareByDuration(8, results))).toEqual({ a: 6, b: 2 });
  });
});
