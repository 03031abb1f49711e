import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_CLOCK } from '../clock/vector-clock.ts';
import { canonicalJson } from '../text/canonical-json.ts';
import { valueOf } from './capsule-view.ts';
import { distinctFilter } from './distinct-elements.ts';

test('two elements are the same exactly if their canonical JSON is the same', () => {
  fc.assert(
    fc.property(fc.array(fc.jsonValue()), (values) => {
      const canonical = new Set(values.map((value) => canonicalJson(value)));
      const texts = new Set([...values.map((value) => JSON.stringify(value)), ...canonical]);
      expect([...texts].filter(distinctFilter())).toHaveLength(canonical.size);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('every read of a set leaves out its duplicates, not only the first', () => {
  const elements = new Set(['{"b":2,"a":1}', '{"a":1,"b":2}']);
  const set = {
    kind: 'set',
    elements,
    epoch: 0,
    clock: EMPTY_CLOCK,
    dependencies: new Map(),
  } as const;
  expect([valueOf(set), valueOf(set)]).toEqual(['[{"a":1,"b":2}]', '[{"a":1,"b":2}]']);
});
