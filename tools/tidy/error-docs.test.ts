import { expect, test } from 'vitest';
import { errorDocProblems } from './error-docs.ts';
import { fileText } from './repository.ts';

/** The list in `failure.ts`, read without running it. */
function problemSlugs(): string[] {
  const [list = ''] =
    /const problemSlugs = \[[^\]]*/u.exec(fileText('packages/core/src/base/failure.ts')) ?? [];
  return list.match(/(?<=')[\w-]+(?=')/gu) ?? [];
}

test('docs/reference/errors.md and the problem types of the code are the same list', () => {
  const slugs = problemSlugs();
  expect(slugs.length).toBeGreaterThan(20);
  expect(errorDocProblems(fileText('docs/reference/errors.md'), slugs)).toEqual([]);
});

test('a missing heading, a missing part and a heading nobody uses are found', () => {
  const page = '# Errors\n## timeout\nToo slow.\n## old\n**400** c';
  expect(errorDocProblems(page, ['timeout', 'dag-cycle'])).toEqual([
    'docs/reference/errors.md: timeout does not begin with its status, such as **404**',
    'docs/reference/errors.md: timeout lacks **What to do**',
    'docs/reference/errors.md has no heading for dag-cycle',
    'docs/reference/errors.md explains old, which no code uses',
  ]);
});
