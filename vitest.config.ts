// Each project loads its modules in processes of its own, so there are few. Those named
// `…-in-chromium` run in a page: the whole of core, and the simulator.
import { join } from 'node:path';
import { playwright } from '@vitest/browser-playwright';
import { defineConfig } from 'vitest/config';
import { labExamples } from './apps/studio/lab-examples.config.ts';
import { chromiumLaunchOptions } from './tools/test/browsers.mjs';
import { UNIT_FOLDERS } from './tools/test/stages.mjs';

const ignored = ['**/node_modules/**', '**/dist/**', '**/.cache/**', '**/.toolchain/**'];
/** Tests that only a page can run. */
const pageTests = '**/*.page.test.ts';
/** Tests that install from the registry. */
const installTests = '**/*.install.test.ts';
/** Tests that start, wait, sweep or search. */
const longTests = '**/*.{long,soak}.test.ts';
/** These start processes and threads, or keep state in modules. The files of the others share a process. */
const ISOLATED = new Set(['tools', 'install', 'isolated']);
const isolatedTests = [
  'packages/{functions,node}/src/**/*.{long,soak}.test.ts',
  '{apps,packages}/*/src/**/*.alone.test.ts',
];
const STUDIO = 'apps/studio';

/**
 * How long a test waits for a condition: three times the longest that a busy machine holds a process up.
 * Like the time limit of a test, it only ends a hang.
 */
const WAIT_MS_MAX = 30_000;

const SUITES = ['quick', 'long', 'soak'] as const;

const launchOptions = chromiumLaunchOptions();
const seeded = {
  setupFiles: [join(import.meta.dirname, 'tools/test/seed-properties.ts')],
  provide: {
    suite: SUITES.find((suite) => suite === process.env['STORMGLASS_SUITE']) ?? 'quick',
    seed: Number(process.env['STORMGLASS_SEED'] ?? 1),
    waitMsMax: WAIT_MS_MAX,
  },
};

const setupInNode = [
  ...seeded.setupFiles,
  join(import.meta.dirname, 'tools/test/guard-quick-tests.ts'),
  join(import.meta.dirname, 'tools/test/steady-clock.ts'),
  join(import.meta.dirname, 'tools/test/patient-waits.ts'),
];

/** It comes first, so that its `afterAll` runs last, when the real clocks are back. */
const setupInSharedProcess = [
  join(import.meta.dirname, 'tools/test/guard-shared-globals.ts'),
  ...setupInNode,
];

function project(name: string, root: string, include: readonly string[]) {
  return {
    test: {
      ...seeded,
      setupFiles: ISOLATED.has(name) ? setupInNode : setupInSharedProcess,
      name,
      root,
      isolate: ISOLATED.has(name),
      include: [...include],
      exclude: [...ignored, pageTests],
      environment: 'node',
      expect: { poll: { timeout: WAIT_MS_MAX } },
      // Node runs the sources as it does in production, a fifth faster than Vite's runner. JSX needs Vite.
      experimental: { viteModuleRunner: root === STUDIO, nodeLoader: false },
      // Or every test process, and every command that a test starts, would strip the same types again.
      env: { NODE_COMPILE_CACHE: join(import.meta.dirname, '.cache/compiled') },
    },
  };
}

function inChromium(name: string, root: string, include: readonly string[], setup: string[] = []) {
  return {
    test: {
      ...seeded,
      name,
      root,
      include: [...include],
      exclude: ignored,
      globalSetup: setup,
      browser: {
        enabled: true,
        headless: true,
        screenshotFailures: false,
        provider: playwright({ launchOptions }),
        instances: [{ browser: 'chromium' as const }],
      },
    },
  };
}

export default defineConfig({
  test: {
    projects: [
      project('tidy', 'tools', ['**/*.test.ts', `!${installTests}`, `!${longTests}`]),
      project('tools', 'tools', [longTests]),
      project('install', 'tools', [installTests]),
      project('shared', '.', [
        ...UNIT_FOLDERS.filter((folder) => folder !== STUDIO).map(
          (folder) => `${folder}/src/**/*.test.ts`,
        ),
        ...isolatedTests.map((files) => `!${files}`),
      ]),
      project('isolated', '.', isolatedTests),
      { ...project('studio', STUDIO, ['src/**/*.test.{ts,tsx}']), plugins: [labExamples] },
      inChromium('core-in-chromium', 'packages', ['{core,contract}/src/**/*.test.ts']),
      inChromium(
        'simulator-in-chromium',
        'packages/simulator',
        ['src/**/*.page.test.ts'],
        [join(import.meta.dirname, 'packages/simulator/src/testkit/provide-node-hashes.ts')],
      ),
    ],
    passWithNoTests: true,
    // Vitest would leave one core to itself, although it hardly computes.
    maxWorkers: '100%',
    // Five times what the longest takes in a whole run on two cores. Longer tests set their own limit.
    // In the soak a property has up to a hundred times as many cases.
    testTimeout: seeded.provide.suite === 'soak' ? 1_800_000 : 180_000,
    hookTimeout: 180_000,
  },
});
