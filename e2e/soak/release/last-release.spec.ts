/**
 * The promise to programs: what the last release's own tests asked of it, this one must give.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { filesOfLastRelease, withoutLastRelease } from '../../cluster/last-release.ts';
import { ServerProcess } from '../../drivers/server-process.ts';
import { KNOWN_CHANGES } from './known-changes.ts';
import { checkOutWithThisKit, runContractTests, runNodeTests } from './released-tests.ts';

const HANG_MS = 20 * 60_000;

/** The specs that cannot meet this server alone. */
const LEFT_OUT = [
  // They open its data folder or its engine with the release's own programs, which refuse a newer format.
  /^(?:backups|cluster-data|data-folder|recorded-data)\./u,
  // They test the release's own studio, scripts and launcher.
  /^(?:first-script|script-files|cluster-contract|cluster-upgrade)\./u,
  // The soak has this release's fuzzer and faults, and the long suite its clusters and the rolling upgrade.
  /^(?:fuzz\.|faults\.|cluster-)/u,
];

const FILES = filesOfLastRelease('e2e/contract', 'examples', 'apps/cli/kit-tests');
const SPECS = FILES.filter(
  (file) => file.endsWith('.spec.ts') && !LEFT_OUT.some((one) => one.test(basename(file))),
);
const isLong = (file: string): boolean => file.endsWith('.long.spec.ts');

const test = base.extend<object, { readonly release: string }>({
  release: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      await using release = await checkOutWithThisKit(KNOWN_CHANGES);
      await use(release.folder);
    },
    { scope: 'worker', timeout: HANG_MS },
  ],
});

// One after another: each starts two workers of its own.
test.describe.configure({ mode: 'default', timeout: HANG_MS });
test.skip(...withoutLastRelease());

async function expectNoBreak(release: string, files: readonly string[]): Promise<void> {
  const results = await runContractTests(release, files);
  const names = files.map((file) => basename(file));
  expect(new Set(results.map(({ file }) => file))).toEqual(new Set(names));
  const {
    failed = [],
    passed = [],
    skipped = [],
  } = Object.groupBy(results, ({ status }) => status);
  console.log(`${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`);
  const report = failed.map(({ file, title, message }) => `${file}: ${title}\n${message}`);
  expect(failed.length, report.join('\n\n')).toBe(0);
}

test('docs/operating/upgrading.md names each known change', () => {
  const page = readFileSync(
    new URL('../../../docs/operating/upgrading.md', import.meta.url),
    'utf8',
  );
  const text = page.replaceAll(/\s+/gu, ' ');
  expect(KNOWN_CHANGES.filter(({ documented }) => !text.includes(documented))).toEqual([]);
});

test('the quick contract tests of the last release pass', ({ release }) =>
  expectNoBreak(
    release,
    SPECS.filter((file) => !isLong(file)),
  ));

for (const file of FILES.filter((candidate) => candidate.endsWith('.test.mjs')))
  test(`${file} of the last release passes with this kit`, async ({ release }) => {
    await using server = file.includes('programs') ? await ServerProcess.start() : undefined;
    const report = await runNodeTests(release, file, { KIT_SERVER_URL: server?.url });
    expect(report).toMatch(/^# pass [1-9]\d*\n# fail 0\n# cancelled 0$/mu);
  });

for (const file of SPECS.filter(isLong))
  test(`${basename(file)} of the last release passes`, ({ release }) =>
    expectNoBreak(release, [file]));
