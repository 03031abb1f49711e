import fc from 'fast-check';
import { expect, test } from 'vitest';
import { canonicalJson } from '../text/canonical-json.ts';
import { distinctElements } from './distinct-elements.ts';

test('exactly the elements with one canonical text are one', () => {
  fc.assert(
    fc.property(fc.array(fc.jsonValue()), (values) => {
      const canonical = new Set(values.map((value) => canonicalJson(value)));
      const texts = new Set([...values.map((value) => JSON.stringify(value)), ...canonical]);
      expect(distinctElements([...texts])).toHaveLength(canonical.size);
    }),
    { seed: 1, numRuns: 300 },
  );
});
