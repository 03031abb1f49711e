import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { projectRoot } from '../launch/toolchain.mjs';
import { Checkout, isTestFile } from './inputs.mjs';
import { greenParts, phasesOf, planRun, unpassedOfRelease } from './plan.mjs';

const dependsOn = (name: string) =>
  JSON.stringify({ dependencies: { [`@stormglass/${name}`]: '*' } });
/** In pieces, so that the check for references does not look for this page. */
const PAGE = ['docs/clocks', 'md'].join('.');

const CORE = 'packages/core/src/clock.test.ts';
const SWEEP = 'packages/runtime/src/sweep.test.ts';
const SEARCH = 'packages/runtime/src/search.soak.test.ts';
const FUZZ = 'e2e/soak/fuzz.spec.ts';
const LONG = 'packages/runtime/src/load.long.test.ts';
const STUDIO = 'apps/studio/src/view.test.tsx';
const CONTRACT = 'e2e/contract/keys.spec.ts';
const STORY = 'e2e/stories/build-the-weather-dag.spec.ts';
const LONG_CONTRACT = 'e2e/contract/crash.long.spec.ts';
const LONG_STORY = 'e2e/stories/rename.spec.ts';
const FILES = {
  'pnpm-lock.yaml': '',
  'README.md': '',
  [PAGE]: '',
  'packages/core/src/clock.ts': '',
  'packages/runtime/package.json': dependsOn('core'),
  'packages/runtime/src/worker-main.ts': '',
  'apps/server/package.json': dependsOn('runtime'),
  'apps/studio/package.json': dependsOn('core'),
  'apps/studio/src/view.tsx': '',
  [CORE]: `read('../../../${PAGE}')`,
  [SWEEP]: "import fc from 'fast-check'",
  [SEARCH]: '',
  [FUZZ]: '',
  [LONG]: '',
  [STUDIO]: '',
  [CONTRACT]: '',
  [STORY]: '',
  [LONG_CONTRACT]: '',
  [LONG_STORY]: '',
};

function smallCheckout() {
  const root = mkdtempSync(join(tmpdir(), 'plan-test-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  };
  for (const [file, text] of Object.entries(FILES)) write(file, text);
  return { root, write };
}

function partsOf(root: string, args: string[], stamps = new Map<string, string>()) {
  const plan = planRun(args, new Checkout(root), stamps);
  if (typeof plan === 'string') throw new Error(plan);
  return plan.stages.flatMap(({ parts }) => parts);
}

const namesOf = (parts: ReturnType<typeof partsOf>) =>
  parts.map(({ id, file, line }) => (file === '' ? id.replace(/^\w+ /u, '') : file + line));

test.each([
  [[], [[], ['stories']]],
  [
    ['--long', '--all'],
    [
      ['page', 'studio'],
      ['contract', 'stories'],
    ],
  ],
])(
  'with %j every stage runs once, and the builds beside no test that starts a server',
  (args, laterPhases) => {
    const plan = planRun(args, new Checkout(smallCheckout().root), new Map());
    if (typeof plan === 'string') throw new Error(plan);
    const phases = phasesOf(plan).map((lanes) => lanes.flat().map(({ stage }) => stage.name));
    expect(phases.flat().toSorted()).toEqual(plan.stages.map(({ stage }) => stage.name).toSorted());
    expect(phases.slice(1)).toEqual(laterPhases);
  },
);

test('a file runs in the suite of its name, and one with properties in the soak too', () => {
  const { root } = smallCheckout();
  expect(namesOf(partsOf(root, ['unit']))).toEqual([STUDIO, CORE, SWEEP]);
  expect(namesOf(partsOf(root, ['--long', 'unit']))).toEqual([LONG]);
  expect(namesOf(partsOf(root, ['--soak']))).toEqual([SEARCH, SWEEP, FUZZ]);
});

test('a new end-to-end file runs with --all, and when a filter names it', () => {
  const { root } = smallCheckout();
  expect(namesOf(partsOf(root, ['--long', 'e2e']))).toEqual([CONTRACT]);
  expect(namesOf(partsOf(root, ['--long', '--all', 'e2e']))).toEqual([
    LONG_CONTRACT,
    CONTRACT,
    LONG_STORY,
  ]);
  expect(namesOf(partsOf(root, ['rename']))).toEqual([LONG_STORY]);
});

test('the soak takes its minutes, and only its own filters find its files', () => {
  const { root } = smallCheckout();
  const planOf = (...args) => planRun(['--soak', ...args], new Checkout(root), new Map());
  expect(planOf()).toMatchObject({ minutes: 60 });
  expect(planOf('--minutes', '5')).toMatchObject({ minutes: 5, isFiltered: false });
  expect(planOf('--minutes=0.5', 'fuzz')).toMatchObject({ minutes: 0.5, isFiltered: true });
  expect(planOf('--minutes', 'many')).toContain('needs a number');
  expect(namesOf(partsOf(root, ['--soak', 'runtime']))).toEqual([SEARCH, SWEEP]);
  expect(namesOf(partsOf(root, ['runtime']))).toEqual([LONG, SWEEP]);
  expect(() => partsOf(root, ['--minutes', '5'])).toThrow('no option --minutes');
});

test('a stage of the long suite alone runs in the quick one only where it is named', () => {
  const { root } = smallCheckout();
  const pageParts = (args) => partsOf(root, args).filter(({ id }) => id.includes(' page '));
  expect(pageParts([])).toEqual([]);
  expect(namesOf(pageParts(['page']))).toEqual([CORE]);
  expect(namesOf(partsOf(root, []))).not.toContain(CONTRACT);
  expect(namesOf(partsOf(root, ['contract']))).toEqual([CONTRACT]);
});

test('every test file of this repository is in one of the suites', () => {
  const planned = new Set(
    namesOf([[], ['--long', '--all'], ['--soak']].flatMap((args) => partsOf(projectRoot, args))),
  );
  const files = new Checkout(projectRoot).files.filter(isTestFile);
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((file) => !planned.has(file))).toEqual([]);
});

const CHECKS = ['format', 'lint', 'unused', 'types'];
test.each([
  ['README.md', ['format']],
  [PAGE, ['format', CORE]],
  [CORE, [...CHECKS, CORE]],
  [STORY, [...CHECKS, STORY]],
  ['apps/studio/src/view.tsx', [...CHECKS, STUDIO, STORY]],
  ['packages/runtime/src/worker-main.ts', [...CHECKS, SWEEP, STORY]],
  ['packages/core/src/new-file.ts', [...CHECKS, STUDIO, CORE, SWEEP, STORY]],
  ['pnpm-lock.yaml', [...CHECKS, STUDIO, CORE, SWEEP, STORY]],
  ['apps/studio/dist/index.html', []],
])('after a change to %s, --changed runs %j', (file, expected) => {
  const { root, write } = smallCheckout();
  const stamps = new Map(partsOf(root, []).map(({ id, digest }) => [id, digest]));
  write(file, 'changed');
  // The builds have stamps of their own.
  const planned = namesOf(partsOf(root, ['--changed'], stamps)).filter((name) => name !== 'studio');
  expect(planned).toEqual(expected);
});

test('the release suite resumes with what a fix can affect, until everything has passed', () => {
  const { root, write } = smallCheckout();
  const args = ['--long', '--all'];
  const stamps = new Map<string, string>();
  const pass = () => {
    for (const { id, digest } of partsOf(root, args, stamps)) stamps.set(id, digest);
  };
  const unpassed = () => unpassedOfRelease(new Checkout(root), stamps);
  expect(unpassed()).toContain(LONG_CONTRACT);
  pass();
  expect(unpassed()).toEqual([]);
  write(LONG_STORY, 'fixed');
  expect(unpassed()).toEqual(['lint', LONG_STORY]);
  expect(namesOf(partsOf(root, args, stamps)).toSorted()).toEqual([LONG_STORY, 'lint', 'studio']);
  expect(namesOf(partsOf(root, [...args, '--again'], stamps))).toContain(LONG_CONTRACT);
  pass();
  expect(unpassed()).toEqual([]);
});

test('a change to an end-to-end helper reruns only the tests that use it', () => {
  const { root, write } = smallCheckout();
  const [used, indirect, data] = ['e2e/drivers/a.ts', 'e2e/drivers/b.ts', 'e2e/contract/a.tar.gz'];
  write(LONG_STORY, "import '../drivers/a.ts';");
  write(used, "import './b.ts';");
  const args = ['--long', '--all', 'e2e'];
  const rerunAfter = (file: string) => {
    const stamps = new Map(partsOf(root, args).map(({ id, digest }) => [id, digest]));
    write(file, 'changed');
    return namesOf(partsOf(root, args, stamps));
  };
  expect(rerunAfter(indirect)).toEqual([LONG_STORY]);
  expect(rerunAfter('e2e/soak/release/known-changes.ts')).toEqual([]);
  for (const file of [data, 'e2e/playwright.config.ts', 'e2e/cluster/namespace-main.ts'])
    expect(rerunAfter(file), file).toEqual([LONG_CONTRACT, CONTRACT, LONG_STORY]);
});

test('a change to a quick contract test also reruns the test that runs it on a cluster', () => {
  const { root, write } = smallCheckout();
  const onCluster = 'e2e/contract/cluster-contract.long.spec.ts';
  write(onCluster, '');
  const args = ['--long', '--all', 'e2e'];
  const stamps = new Map(partsOf(root, args).map(({ id, digest }) => [id, digest]));
  write(LONG_CONTRACT, 'changed');
  expect(namesOf(partsOf(root, args, stamps))).toEqual([LONG_CONTRACT]);
  write(CONTRACT, 'changed');
  expect(namesOf(partsOf(root, args, stamps))).toEqual([onCluster, LONG_CONTRACT, CONTRACT]);
});

test('what passed in one suite has not passed in the other', () => {
  const { root } = smallCheckout();
  const stamps = new Map(partsOf(root, []).map(({ id, digest }) => [id, digest]));
  expect(namesOf(partsOf(root, ['--long', '--changed', 'lint'], stamps))).toEqual(['lint']);
  const all = ['--long', '--all', '--changed', 'unit', 'e2e'];
  expect(namesOf(partsOf(root, all, stamps))).toEqual([LONG, LONG_CONTRACT, CONTRACT, LONG_STORY]);
});

test('a filter finds its file in any stage or suite, and one that finds none is refused', () => {
  const { root } = smallCheckout();
  expect(namesOf(partsOf(root, ['e2e', 'rename']))).toEqual([LONG_STORY]);
  expect(namesOf(partsOf(root, [`./${STORY}:38`]))).toEqual([`${STORY}:38`]);
  expect(namesOf(partsOf(root, ['load']))).toEqual([LONG]);
  expect(() => partsOf(root, ['unit', 'rename'])).toThrow('no test file of unit');
  expect(() => partsOf(root, ['lnit'])).toThrow('lnit is no stage');
  expect(() => partsOf(root, ['--chnged'])).toThrow('no option --chnged');
});

test('a file with a failed or skipped test gets no stamp, and after a failure of the stage none does', () => {
  const parts = partsOf(smallCheckout().root, ['unit']);
  const result = { title: '', durationMs: 0, message: '' };
  const results = [
    { ...result, file: STUDIO, status: 'passed' },
    { ...result, file: CORE, status: 'failed' },
    { ...result, file: SWEEP, status: 'skipped' },
  ] as const;
  expect(namesOf(greenParts(parts, results))).toEqual([STUDIO]);
  expect(greenParts(parts, [{ ...result, file: '', status: 'failed' }])).toEqual([]);
});

test('a change to the runtime reruns the tests of the test kit, which is built from it', () => {
  const { root, write } = smallCheckout();
  const kitTest = 'apps/cli/src/kit.long.test.ts';
  write(kitTest, '');
  const stamps = new Map(partsOf(root, ['--long']).map(({ id, digest }) => [id, digest]));
  write('packages/runtime/src/worker-main.ts', 'changed');
  expect(namesOf(partsOf(root, ['--long', '--changed'], stamps))).toContain(kitTest);
});
