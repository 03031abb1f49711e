import { expect, test } from 'vitest';
import { skipCause } from './skip-cause.ts';

test.each([
  ['result.total > 500', 'succeeded', 'total > 500 was false'],
  ['result.total > 500', 'failed', 'a failed'],
  ['result.total > 500', 'skipped', 'a was skipped'],
  ['else', 'succeeded', 'another condition of a was true'],
  ['error', 'succeeded', 'a had no error'],
  ["error.name === 'Busy'", 'failed', "error.name === 'Busy' was false"],
  ['error', undefined, undefined],
])('a skip behind %s of a node that is %s names its cause', (when, status, cause) => {
  const edges = [
    { from: 'a', to: 'b', parameter: 'x', when },
    { from: 'c', to: 'b', parameter: 'y' },
  ];
  const skipped = { node: 'b', because: 'missing-parameter', parameter: 'x' };
  expect(skipCause(skipped, edges, () => status)).toBe(cause);
});
