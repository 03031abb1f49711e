import { fail } from '@stormglass/core';
import { expect, test } from 'vitest';
import { MEMORY_LIMIT_NOTICE, TIME_LIMIT_NOTICE } from '../build/build-task.ts';
import { BuildProcesses, failureOfSignal } from './build-process.ts';

const HEAP_FULL =
  'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory';

test.each([
  [{ code: 137, errors: MEMORY_LIMIT_NOTICE }, 'MB of memory. Import less.'],
  [{ signal: 'SIGABRT', errors: HEAP_FULL }, 'MB of memory. Import less.'],
  [{ code: 137, errors: TIME_LIMIT_NOTICE }, '30 s of CPU time. Import less.'],
  [{ signal: 'SIGKILL' }, 'ended with SIGKILL.'],
  [{ code: 134 }, 'ended with SIGABRT.'],
  [{ code: 139 }, 'ended with SIGSEGV.'],
  [{ code: 255 }, 'ended with the code 255.'],
])('a build that ends as %j is reported with "%s"', (end, words) => {
  expect(failureOfSignal({ status: 'ended', code: null, output: '', errors: '', ...end })).toEqual(
    fail({ type: 'unsupported-module', detail: expect.stringContaining(words) }),
  );
});

test('a build that has not had its CPU time is no fault of its source', async () => {
  const builds = new BuildProcesses({ codePaths: [], run: async () => ({ status: 'time-limit' }) });
  expect(await builds.build({ plan: {}, packages: [] })).toEqual(
    fail({ type: 'overloaded', detail: expect.stringContaining('too busy') }),
  );
});
