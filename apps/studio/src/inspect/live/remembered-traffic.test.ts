import { expect, test } from 'vitest';
import { rememberedAfter, rememberedOf } from './remembered-traffic.ts';

const SHOP = { dag: 'shop', draft: undefined };
const losing = (lostUpdates: number, more = {}) => ({
  traffic: {
    ...{ runs: 9, judged: 9, untraced: 0, series: [], nodes: [] },
    keys: [{ key: 'stock', lostUpdates }],
    ...more,
  },
});
const after = (...changes) => changes.reduce(rememberedAfter, rememberedOf(undefined, SHOP));

test.each([
  ['the window moves past it', [losing(3), losing(0)], 3],
  ['a smaller loss follows', [losing(3), losing(1)], 3],
  ['a larger loss follows', [losing(3), losing(5), losing(0)], 5],
  ['the server is out of reach', [losing(3), { problem: { status: 503 } }], 3],
  ['the code has changed', [losing(3), losing(3, { outdated: 9 }), losing(0)], undefined],
  ['there was none', [losing(0)], undefined],
])('the largest loss, when %s', (_, changes, lostMost) => {
  expect(after(...changes).lostMost).toBe(lostMost);
});

test('the last figures stay beside a problem, which the next figures end', () => {
  const problem = { status: 503 };
  expect(after(losing(3), { problem })).toMatchObject({ problem, traffic: { runs: 9 } });
  expect(after({ problem }, { problem: undefined, ...losing(0) }).problem).toBeUndefined();
});

test.each([{ dag: 'bank' }, { draft: 'd1' }])('with %o, the view is as a fresh one', (change) => {
  const [seen, subject] = [after(losing(3)), { ...SHOP, ...change }];
  expect(rememberedOf(seen, subject)).toEqual(rememberedOf(undefined, subject));
  expect(rememberedOf(seen, SHOP)).toBe(seen);
});
