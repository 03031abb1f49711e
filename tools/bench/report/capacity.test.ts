import { expect, test } from 'vitest';
import { capacityPage } from './capacity.ts';

const sizeOf = (keys: number, value: number) => {
  const figures = new Proxy({}, { get: () => value });
  return { keys, server: figures, cluster: figures };
};

test('a run adds or replaces its own column, and leaves the others', () => {
  const empty = 'Before\n<!-- sizes -->\n<!-- end of sizes -->\n| After | 1 |\n';
  const runs = [sizeOf(1_000_000, 7), sizeOf(1_000, 1), sizeOf(1_000, 2)];
  const page = runs.reduce(capacityPage, empty);
  expect(page).toContain('| Keys | 1,000 | 1,000,000 |');
  expect(page).toContain('| Server: disk | 2 MB | 7 MB |');
  expect(page).toMatch(/^Before\n.*\n\| After \| 1 \|\n$/su);
});
