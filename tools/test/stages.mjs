// What `npm test` (the quick suite), `npm run test:long` and `npm run test:soak` consist of.

/** @typedef {'quick' | 'long' | 'soak'} Suite */
/** @typedef {import('./inputs.mjs').Checkout} Checkout */

/**
 * @typedef {{ kind: 'check', command: readonly string[], inputs: RegExp }} Check
 *   one program that passes or fails by its exit code; `inputs` matches the files that it reads
 * @typedef {{ kind: 'build' }} Build
 * @typedef {object} Tests
 * @property {(file: string, suite: Suite, checkout: Checkout) => boolean} has whether a test file belongs
 *   to the stage
 * @property {(file: string) => readonly string[]} folders the folders on which a test file depends, with
 *   the packages that they depend on
 * @property {(file: string, checkout: Checkout) => readonly string[]} [nestedTests] the other test files
 *   that a test file runs, and on which its result therefore depends
 * @property {readonly import('./system-programs.mjs').Program[]} [needs] installed first, where that is
 * possible
 * @property {readonly import('./system-programs.mjs').Program[]} [needsInLong] further ones outside the quick
 * suite
 * @typedef {Tests & { kind: 'vitest', projects: readonly string[] }} VitestStage
 * @typedef {Tests & { kind: 'playwright', project: string }} PlaywrightStage
 */

/**
 * @typedef {object} StageHead
 * @property {string} name
 * @property {string} heading
 * @property {readonly Suite[]} suites those that run the stage without being asked to
 * @property {boolean} [runsOnce] whether only the soak's first round has it, because no seed changes it
 * @typedef {StageHead & (Check | Build | VitestStage | PlaywrightStage)} Stage
 */

/** The folders whose tests Vitest runs in Node. */
export const UNIT_FOLDERS = [
  'packages/core',
  'packages/migrations',
  'packages/checker',
  'packages/runtime',
  'packages/control',
  'packages/simulator',
  'packages/lab',
  'packages/lessons',
  'packages/functions',
  'packages/node',
  'packages/history',
  'packages/outbound',
  'packages/contract',
  'packages/client',
  'apps/cli',
  'apps/server',
  'apps/studio',
];

const ANY_FILE = /./u;
const NO_PAGES = /(?<!\.(?:md|png|svg))$/u;

/** @param {string} file */
const packageOf = (file) => file.split('/').slice(0, 2).join('/');

/**
 * Whether a file of Vitest is outside the quick suite, and so may start, wait for and search anything.
 *
 * @param {string} file
 */
export const isLongFile = (file) => /\.(?:long|soak|page|install)\.test\.tsx?$/u.test(file);

/** The soak runs a property test again, because fast-check has a new seed there. */
const HAS_PROPERTIES = /from 'fast-check'/u;

const IN_PAGE = /^packages\/(?:core|contract)\/|\.page\.test\.ts$/u;

/** The sweep takes minutes on one core, so it is a stage that starts early. */
const SWEEP = 'packages/simulator/src/run/sweep.long.test.ts';

/** @type {Tests['has']} */
function isUnitFile(file, suite, checkout) {
  const kind = /\.(long|soak|page|install)\.test\.tsx?$/u.exec(file)?.[1] ?? 'quick';
  const isOfUnit =
    kind === 'long' ||
    kind === 'soak' ||
    (kind === 'quick' && UNIT_FOLDERS.includes(packageOf(file)));
  if (!isOfUnit || file === SWEEP) return false;
  return kind === suite || (suite === 'soak' && HAS_PROPERTIES.test(String(checkout.read(file))));
}

/** @type {Tests['folders']} */
function foldersOfUnitFile(file) {
  if (file.startsWith('tools/')) return ['.'];
  // The command's long tests build the test kit, which is made of the server's sources.
  const usesKit = file.startsWith('apps/cli/') && isLongFile(file);
  return usesKit ? ['apps/cli', 'apps/server'] : [packageOf(file)];
}

/** End-to-end tests run the server and the commands of its packages. */
const SERVER_SIDE = ['e2e', 'apps/cli', 'apps/server', 'tools/launch'];

/** This file runs the quick contract tests again, on a cluster. */
const CONTRACT_ON_CLUSTER = 'e2e/contract/cluster-contract.long.spec.ts';
const QUICK_CONTRACT_TEST = /(?<!\.long)\.spec\.ts$/u;

/** The story of `npm test`: the main job, on a built server and in a browser. */
const QUICK_STORY = 'e2e/stories/build-the-weather-dag.spec.ts';

/** The long end-to-end tests that block a change: one for each boundary, and for each way to lose work. */
const END_TO_END_OF_A_CHANGE = new Set([
  ...[
    'accepted',
    'cluster-controller',
    'cluster-faults',
    'command-line',
    'exits',
    'failures',
    'python',
    'recorded-data',
    'secrets',
    'stopping',
    'waits',
  ].map((name) => `e2e/contract/${name}.long.spec.ts`),
  ...[
    'a11y',
    'draw-flows',
    'edit-together',
    'hold-an-update',
    'open-in-the-lab',
    'run-untrusted-code',
    'see-a-failure',
    'sign-in',
    'solve-a-lesson',
    'step-to-a-conflict',
    'try-without-acting',
    'tutorial',
    'write-a-function',
  ].map((name) => `e2e/stories/${name}.spec.ts`),
]);

/**
 * Searches of lessons and of the Lab, tests of the benches and of the simulator's tools, installs, the
 * drawings of a release, and random drawings.
 */
const VITEST_OF_A_RELEASE = [
  /^(?:packages\/(?:lab|lessons)|tools\/bench)\/.*\.long\.test\.ts$/u,
  /^packages\/simulator\/src\/(?:defects|shrink|run\/swept-).*\.long\.test\.ts$/u,
  /\.install\.test\.ts$/u,
  /\/recorded-dags\.long\.test\.ts$/u,
  /\/preview-and-run\.long\.test\.ts$/u,
];

/**
 * Whether the long suite runs a file only with `--all`. That holds for every new file with a server or a
 * browser of its own.
 *
 * @param {Stage} stage
 * @param {string} file
 */
export function isOfARelease(stage, file) {
  // A contract test without `long` in its name shares one server with all the others.
  if (stage.name === 'contract' && !file.endsWith('.long.spec.ts')) return false;
  if (stage.kind === 'playwright') return !END_TO_END_OF_A_CHANGE.has(file);
  return stage.name === 'page' || VITEST_OF_A_RELEASE.some((pattern) => pattern.test(file));
}

/** @type {readonly Stage[]} */
export const stages = [
  {
    name: 'format',
    heading: 'Format',
    suites: ['quick'],
    kind: 'check',
    command: ['oxfmt', '--check', '.'],
    inputs: ANY_FILE,
  },
  {
    name: 'lint',
    heading: 'Lint, in the long suite with types',
    suites: ['quick', 'long'],
    kind: 'check',
    command: ['oxlint'],
    inputs: NO_PAGES,
  },
  {
    name: 'tidy',
    heading: 'Imports and house rules',
    suites: ['quick'],
    kind: 'vitest',
    projects: ['tidy'],
    has: (file) => file.startsWith('tools/') && !isLongFile(file),
    folders: () => ['.'],
  },
  {
    name: 'unused',
    heading: 'Unused files, exports and dependencies',
    suites: ['quick'],
    kind: 'check',
    command: ['knip'],
    inputs: NO_PAGES,
  },
  {
    name: 'types',
    heading: 'Types of the source',
    suites: ['quick'],
    kind: 'check',
    // Each of a project's four checkers would work out the same types again, which doubles the CPU time.
    command: ['tsc', '-b', 'tsconfig.source.json', '--checkers', '1'],
    inputs: NO_PAGES,
  },
  {
    name: 'unit',
    heading: 'Unit and property tests',
    suites: ['quick', 'long', 'soak'],
    kind: 'vitest',
    projects: ['shared', 'isolated', 'studio', 'tools'],
    needsInLong: ['bubblewrap', 'postgres', 'python'],
    has: isUnitFile,
    folders: foldersOfUnitFile,
  },
  {
    name: 'sweep',
    heading: 'A sweep of seeds in the simulator',
    suites: ['long', 'soak'],
    kind: 'vitest',
    projects: ['shared'],
    has: (file) => file === SWEEP,
    folders: (file) => [packageOf(file)],
  },
  {
    name: 'page',
    heading: 'Core, contract and the simulator in Chromium',
    suites: ['long'],
    kind: 'vitest',
    projects: ['core-in-chromium', 'simulator-in-chromium'],
    needs: ['chromium'],
    has: (file) => IN_PAGE.test(file),
    folders: (file) => [packageOf(file)],
  },
  {
    name: 'studio',
    heading: 'Builds of the studio and the server',
    suites: ['quick', 'long'],
    kind: 'build',
  },
  {
    name: 'contract',
    heading: 'The API of a real server',
    suites: ['long'],
    kind: 'playwright',
    project: 'contract',
    needs: ['bubblewrap'],
    needsInLong: ['postgres', 'python'],
    has: (file, suite) =>
      file.startsWith('e2e/contract/') && (suite === 'long' || !file.endsWith('.long.spec.ts')),
    folders: (file) => [...SERVER_SIDE, ...(file.includes('first-script') ? ['apps/studio'] : [])],
    nestedTests: (file, checkout) =>
      file === CONTRACT_ON_CLUSTER
        ? checkout.below('e2e/contract').filter((each) => QUICK_CONTRACT_TEST.test(each))
        : [],
  },
  {
    name: 'stories',
    heading: 'Stories in a browser',
    suites: ['quick', 'long'],
    kind: 'playwright',
    project: 'studio',
    needs: ['bubblewrap', 'chromium'],
    needsInLong: ['nginx', 'postgres', 'python'],
    has: (file, suite) =>
      file.startsWith('e2e/stories/') && (file === QUICK_STORY) === (suite === 'quick'),
    folders: () => [...SERVER_SIDE, 'apps/studio'],
  },
  {
    name: 'firefox',
    heading: 'A story in Firefox',
    suites: ['long'],
    kind: 'playwright',
    project: 'firefox',
    needs: ['firefox'],
    has: (file) => file.startsWith('e2e/firefox/'),
    folders: () => [...SERVER_SIDE, 'apps/studio'],
  },
  {
    name: 'release',
    heading: "The last release's guides and examples, against this server",
    suites: ['soak'],
    runsOnce: true,
    kind: 'playwright',
    project: 'release',
    needs: ['bubblewrap', 'postgres', 'python'],
    has: (file) => file.startsWith('e2e/soak/release/'),
    folders: () => SERVER_SIDE,
  },
  {
    name: 'soak',
    heading: 'The fuzzer, and random faults on real processes',
    suites: ['soak'],
    kind: 'playwright',
    project: 'soak',
    needs: ['bubblewrap', 'postgres'],
    has: (file) => /^e2e\/soak\/[^/]+$/u.test(file),
    folders: () => SERVER_SIDE,
  },
  {
    name: 'install',
    heading: 'The packages, packed and installed',
    suites: ['long'],
    kind: 'vitest',
    projects: ['install'],
    needs: ['helm', 'promtool'],
    has: (file) => file.endsWith('.install.test.ts'),
    folders: () => [
      'tools/launch',
      'tools/client-package',
      'tools/usual-packages',
      'apps/cli',
      'apps/server',
      'apps/studio',
      'deploy',
    ],
  },
];

/** @type {ReadonlyMap<string, readonly string[]>} */
export const stageGroups = new Map([['e2e', ['contract', 'stories', 'firefox']]]);
