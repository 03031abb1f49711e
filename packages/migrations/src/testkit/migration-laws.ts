/**
 * The properties that every migration has.
 */
import * as fc from 'fast-check';
import { expect } from 'vitest';

/**
 * Checks that a migration leaves its input untouched, and returns its own result as the same object, so that
 * migrating twice equals migrating once. It also tries values that are no records, which must not throw.
 * @param records records of every format, including the current one
 */
export function expectMigrationLaws(
  migrate: (record: unknown) => unknown,
  records: fc.Arbitrary<unknown>,
): void {
  const inputs = fc.oneof(
    { arbitrary: records, weight: 4 },
    { arbitrary: fc.anything(), weight: 1 },
  );
  fc.assert(
    fc.property(inputs, (record) => {
      const before = fc.stringify(record);
      const once = migrate(record);
      expect(fc.stringify(record)).toBe(before);
      expect(migrate(once)).toBe(once);
    }),
  );
}
