/**
 * The promise to programs: the guides and examples of the last release work with this one.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { filesOfLastRelease, withoutLastRelease } from '../../cluster/last-release.ts';
import { KNOWN_CHANGES } from './known-changes.ts';
import { checkOutWithThisKit, runContractTests, runNodeTests } from './released-tests.ts';

const HANG_MS = 20 * 60_000;

/** The release's specs that follow its pages as a reader would, or deploy its examples. */
const SPECS = [
  'guides.long',
  'manual',
  'other-platforms.long',
  'quiz-example.long',
  'tutorial.long',
].map((name) => `e2e/contract/${name}.spec.ts`);

const TESTS_OF_EXAMPLES = filesOfLastRelease('examples').filter((file) =>
  file.endsWith('.test.mjs'),
);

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

test('CHANGELOG.md names each known change', () => {
  const page = readFileSync(new URL('../../../CHANGELOG.md', import.meta.url), 'utf8');
  const text = page.replaceAll(/\s+/gu, ' ');
  expect(KNOWN_CHANGES.filter(({ documented }) => !text.includes(documented))).toEqual([]);
});

for (const file of TESTS_OF_EXAMPLES)
  test(`${file} of the last release passes with this kit`, async ({ release }) => {
    const report = await runNodeTests(release, file);
    expect(report).toMatch(/^# pass [1-9]\d*\n# fail 0\n# cancelled 0$/mu);
  });

for (const file of SPECS)
  test(`${basename(file)} of the last release passes`, ({ release }) =>
    expectNoBreak(release, [file]));
