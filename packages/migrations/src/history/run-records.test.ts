import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { migrateRunRecord } from './run-records.ts';

const WITH_PLACEHOLDER = '{"card":"[not kept]"}';

test.each([
  [{ arguments: WITH_PLACEHOLDER }, true],
  [{ arguments: WITH_PLACEHOLDER, lacksArguments: false }, false],
  [{ arguments: '{"card":1}' }, undefined],
])('the run %j has lacksArguments: %s', (run, lacksArguments) => {
  expect(migrateRunRecord(run)).toEqual({ ...run, lacksArguments });
});

test("migrating a run's record twice equals migrating it once", () => {
  const runs = fc.record({
    arguments: fc.constantFrom('', WITH_PLACEHOLDER),
    lacksArguments: fc.option(fc.boolean(), { nil: undefined }),
  });
  fc.assert(
    fc.property(runs, (run) => {
      const once = migrateRunRecord(run);
      expect(migrateRunRecord(once)).toBe(once);
    }),
  );
});
