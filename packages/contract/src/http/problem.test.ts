// The detail of a problem that quotes its input.
import { expect, test } from 'vitest';
import { problemOf } from './problem.ts';

const detailOf = (name: string) =>
  problemOf({ type: 'dag-not-found', detail: `No DAG is called ${name}. PUT it first.` }).detail;

test('a long detail loses its middle, and keeps its cause and its remedy', () => {
  expect(detailOf('a')).toBe('No DAG is called a. PUT it first.');
  const detail = detailOf('😀'.repeat(50_000));
  expect(detail).toHaveLength(16_000);
  expect(detail).toMatch(/^No DAG is called 😀.*….*😀\. PUT it first\.$/u);
  expect(detail.isWellFormed()).toBe(true);
});
