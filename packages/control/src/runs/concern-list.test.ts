import { expect, test } from 'vitest';
import { withConcerns } from './concern-list.ts';

const entry = (host: string, cases: string[], more = {}) => ({
  ...{ type: 'repeated-request', node: 'pay', host, cause: host },
  ...{ message: cases.join(), cases, isDismissed: false, ...more },
});
const SETTLED = { isDismissed: true, isTold: true };

test('adding a known case changes nothing, and adding a new case reopens only its own entry', () => {
  const before = [entry('bank', ['a'], SETTLED), entry('mail', ['b'], SETTLED)];
  expect(withConcerns(before, [entry('bank', ['a'])])[0]).toBe(before[0]);
  expect(withConcerns(before, [entry('bank', ['c'], { node: 'other' })])).toEqual([
    entry('bank', ['a', 'c'], { message: 'c' }),
    before[1],
  ]);
});

test('a new case does not notify anybody again if its entry is still open', () => {
  const [after] = withConcerns([entry('bank', ['a'], { isTold: true })], [entry('bank', ['b'])]);
  expect(after).toMatchObject({ cases: ['a', 'b'], isTold: true });
});

test('an entry is removed with its last case, and no longer names a withdrawn case', () => {
  const before = [entry('bank', ['a', 'b'], SETTLED), entry('mail', ['c'])];
  expect(withConcerns(before, [entry('bank', ['b'])], ['a', 'c'])).toEqual([
    entry('bank', ['b'], SETTLED),
  ]);
});
