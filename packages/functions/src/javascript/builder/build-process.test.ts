import { fail, succeed } from '@stormglass/core';
import { expect, test } from 'vitest';
import { MEMORY_LIMIT_NOTICE, TIME_LIMIT_NOTICE } from '../build/build-task.ts';
import type { NodeInJail, ProgramEnd } from '../packages/programs.ts';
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

const killed = (errors: string): ProgramEnd => ({ status: 'ended', code: 137, output: '', errors });

/** Builders whose processes answer with the name of the plan, unless `react` says otherwise. */
function buildersWith(
  react: (name: string, earlier: number) => ProgramEnd | 'full' | undefined = () => undefined,
) {
  const processes: string[][] = [];
  const run: NodeInJail['run'] = async (_args, { input, onLine, readPaths }) => {
    const names: string[] = [];
    processes.push(names);
    // A process gets its next task only after its answer.
    for await (const line of input.setEncoding('utf8')) {
      const { plan, packages } = JSON.parse(line);
      expect(readPaths).toEqual(expect.arrayContaining(packages.map(({ root }) => root)));
      const reaction = react(plan.name, names.push(plan.name) - 1);
      if (typeof reaction === 'object') return reaction;
      const built = succeed({ code: plan.name, map: '{}' });
      onLine(JSON.stringify({ built, hasRoom: reaction !== 'full' }));
    }
    return { status: 'ended', code: 0, output: '', errors: '' };
  };
  const builds = new BuildProcesses({ codePaths: [], run });
  const build = (name: string, ...roots: string[]) =>
    builds.build({ plan: { name }, packages: roots.map((root) => ({ root })) });
  return { build, processes };
}

const FOLDERS = ['.', '..', '../..'].map((path) => `${import.meta.dirname}/${path}`);

test('two processes serve a hundred builds with several packages, and none is repeated', async () => {
  const { build, processes } = buildersWith();
  const names = Array.from({ length: 100 }, (_, index) => `f\u2028${index}`);
  const buildAll = () => Promise.all(names.map((name, at) => build(name, FOLDERS[at % 3])));
  expect((await buildAll()).map(({ value }) => value.code)).toEqual(names);
  await buildAll();
  expect(processes.filter((built) => built.length > 1)).toHaveLength(2);
  expect(processes.length).toBeLessThanOrEqual(4);
  expect(processes.flat()).toHaveLength(100);
});

test('builds that come one after the other share a process once it sees their packages', async () => {
  const { build, processes } = buildersWith();
  for (const [at, name] of ['a', 'b', 'c', 'd', 'e'].entries()) await build(name, FOLDERS[at % 2]);
  expect(processes).toEqual([['a'], ['b', 'c', 'd', 'e']]);
});

test.each([
  [
    'memory that earlier builds left',
    (earlier) => earlier > 0 && killed(MEMORY_LIMIT_NOTICE),
    true,
    'ab bc',
  ],
  ['its own memory', () => killed(MEMORY_LIMIT_NOTICE), false, 'ab b c'],
  ['its CPU time', () => killed(TIME_LIMIT_NOTICE), false, 'ab c'],
  ['half of the memory', () => 'full', true, 'ab c'],
])('a build that uses up %s affects no other', async (_what, react, isBuilt, expected) => {
  const { build, processes } = buildersWith(
    (name, earlier) => (name === 'b' && react(earlier)) || undefined,
  );
  const results = [await build('a'), await build('b'), await build('c')];
  expect(results.map(({ ok }) => ok)).toEqual([true, isBuilt, true]);
  expect(processes.map((names) => names.join('')).join(' ')).toBe(expected);
});
