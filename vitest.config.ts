// One vitest project per folder, so `vitest run --project core` runs one part alone. Those named
// `…-in-chromium` run in a page: the whole of core, and the simulator.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { playwright } from '@vitest/browser-playwright';
import { defineConfig } from 'vitest/config';

const ignored = ['**/node_modules/**', '**/dist/**', '**/.cache/**', '**/.toolchain/**'];
/** Tests that only a page can run. */
const pageTests = '**/*.page.test.ts';
/** Tests that install from the registry. */
const installTests = '**/*.install.test.ts';
const SYSTEM_CHROMIUM = '/usr/bin/chromium';

function project(name: string, root: string, include: readonly string[], isolate = true) {
  return {
    test: {
      name,
      root,
      isolate,
      include: [...include],
      exclude: [...ignored, pageTests],
      environment: 'node',
    },
  };
}

/** STORMGLASS_CHROMIUM names a browser of the system; without one Playwright takes its own. */
function chromium() {
  const configured = process.env['STORMGLASS_CHROMIUM'] ?? SYSTEM_CHROMIUM;
  const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking'];
  const found = existsSync(configured) ? { executablePath: configured } : {};
  return playwright({ launchOptions: { ...found, args } });
}

function inChromium(name: string, root: string, include: readonly string[], setup: string[] = []) {
  return {
    test: {
      name,
      root,
      include: [...include],
      exclude: ignored,
      globalSetup: setup,
      browser: {
        enabled: true,
        headless: true,
        screenshotFailures: false,
        provider: chromium(),
        instances: [{ browser: 'chromium' as const }],
      },
    },
  };
}

export default defineConfig({
  test: {
    projects: [
      project('tidy', 'tools', ['**/*.test.ts', `!${installTests}`]),
      project('install', 'tools', [installTests]),
      // The pure packages leave no state behind, so their files can share a process.
      project('core', 'packages/core', ['src/**/*.test.ts'], false),
      project('checker', 'packages/checker', ['src/**/*.test.ts'], false),
      project('runtime', 'packages/runtime', ['src/**/*.test.ts']),
      project('simulator', 'packages/simulator', ['src/**/*.test.ts'], false),
      project('lessons', 'packages/lessons', ['src/**/*.test.ts'], false),
      project('functions', 'packages/functions', ['src/**/*.test.ts']),
      project('node', 'packages/node', ['src/**/*.test.ts']),
      project('contract', 'packages/contract', ['src/**/*.test.ts'], false),
      project('client', 'packages/client', ['src/**/*.test.ts']),
      project('server', 'apps/server', ['src/**/*.test.ts']),
      project('studio', 'apps/studio', ['src/**/*.test.ts', 'src/**/*.test.tsx']),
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
    // Three times what the longest takes beside four other busy processes.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
});
