// New seeds still find every planted defect that is not rare, so the drawn schedules have kept their power.
import { expect, inject, test } from 'vitest';
import { allDefects } from './all-defects.ts';
import { tryDefect } from './search-for-defect.ts';

/** As in `npm run simulate:defects`. The rarest of these defects shows in one of several hundred. */
const SCHEDULES_MAX = 20_000;

const common = allDefects.filter(({ isRare }) => isRare !== true);

test.each(common)('$name is found', { timeout: 1_800_000 }, async (defect) => {
  const first = inject('seed') * SCHEDULES_MAX;
  let found;
  for (let tried = 0; found === undefined && tried < SCHEDULES_MAX; tried += 1)
    found = await tryDefect(defect, first + tried);
  expect(found).toBeDefined();
});
