/**
 * Projects over the real server: `contract`, `soak` and `release` speak the public API and need no browser,
 * `studio` drives Chromium, and `firefox` the system's Firefox.
 */
import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { chromiumLaunchOptions } from '../tools/test/browsers.mjs';
import { EXPECT_MS } from './drivers/patient-expect.ts';

// Or every command that a test starts from its sources would strip the same types again.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '../.cache/compiled');

export default defineConfig({
  // Node strips the types itself, in a fraction of the time that Playwright's Babel takes.
  build: { external: ['**/*.ts', '**/*.mjs'] },
  workers: 2,
  // Or the longest file would run alone at the end.
  fullyParallel: true,
  retries: 0,
  forbidOnly: process.env['CI'] !== undefined,
  // The longest stories take over a minute on two slow cores.
  timeout: 240_000,
  expect: { timeout: EXPECT_MS },
  reporter: 'list',
  use: {
    viewport: { width: 1920, height: 1200 },
    // Contexts that a story makes itself inherit it.
    reducedMotion: 'reduce',
    actionTimeout: 20_000,
    screenshot: 'only-on-failure',
    // To the browser this name is another machine, so its pages are no secure context.
    launchOptions: chromiumLaunchOptions(['--host-resolver-rules=MAP classroom.test 127.0.0.1']),
  },
  projects: [
    // A poll may have to outlast the start of a process, beside another test's cluster.
    { name: 'contract', testDir: 'contract', timeout: 400_000, expect: { timeout: 60_000 } },
    {
      name: 'soak',
      testDir: 'soak',
      testIgnore: '**/soak/release/**',
      timeout: 400_000,
      expect: { timeout: 60_000 },
    },
    { name: 'release', testDir: 'soak/release' },
    { name: 'studio', testDir: 'stories' },
    { name: 'firefox', testDir: 'firefox' },
    // A run empties its folder, so a shared one would lose the evidence of an earlier stage's failure.
  ].map((project) => Object.assign(project, { outputDir: `test-results/${project.name}` })),
});
