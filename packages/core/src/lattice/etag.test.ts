import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { afterRestart } from './after-restart.ts';
import { applyMerge } from './apply-merge.ts';
import type { Capsule, MergeOperand } from './capsule.ts';
import { etagOf } from './etag.ts';
import { isMismatch, joinCapsules } from './join-capsules.ts';
import { registerOf } from './register-capsule.ts';

/** More than the members that the former tag of a set covers. */
const STEPS = 300;
/** A realistic timestamp, which uses all the bits of a double. */
const TIMESTAMP = 1_800_000_000_000 * 4_096;

type Change = (held: Capsule | undefined, step: number) => Capsule;

const dotOf = (step: number) => ({
  writer: `w${step % 3}`,
  counter: step,
  timestamp: TIMESTAMP + step,
  dependencies: NO_DEPENDENCIES,
});

const merging =
  (operandOf: (step: number) => MergeOperand): Change =>
  (held, step) => {
    const merged = applyMerge(held, operandOf(step), dotOf(step));
    const joined = held === undefined || isMismatch(merged) ? merged : joinCapsules(held, merged);
    if (isMismatch(joined)) throw new Error('the kind stays');
    return joined;
  };

test.each<[string, Change]>([
  [
    'register',
    (_, step) => registerOf({ ...dotOf(step), context: new Map([['a', 1]]), value: '1' }),
  ],
  ['counter', merging((step) => ({ kind: 'counter', add: step % 2 === 0 ? 0.1 : -0.1 }))],
  ['set', merging((step) => ({ kind: 'set', elements: [`${step}`] }))],
  ['map', merging((step) => ({ kind: 'map', fields: [[`f${step % 5}`, `${step}`]] }))],
  ['max', merging((step) => ({ kind: 'max', max: step }))],
])('the tag of a %s changes with every write, and not with a restart', (_kind, change) => {
  const tags = new Set<string>();
  let held: Capsule | undefined;
  for (let step = 1; step <= STEPS; step += 1) {
    held = change(held, step);
    tags.add(etagOf(held));
    expect(etagOf(held)).toMatch(/^[\da-z]{10}$/u);
    expect(etagOf(afterRestart(held, 2))).toBe(etagOf(held));
  }
  expect(tags.size).toBe(STEPS);
});

test('replicas that got the members of a set in another order agree', () => {
  const add = merging((step) => ({ kind: 'set', elements: [`${step}`] }));
  expect(etagOf(add(add(undefined, 1), 2))).toBe(etagOf(add(add(undefined, 2), 1)));
});

const setOf = (elements: string[], held?: Capsule) =>
  merging(() => ({ kind: 'set', elements }))(held, 1);
const many = Array.from({ length: 600 }, (_, index) => `${index}`);
const long = 'x'.repeat(300);

test.each([
  ['many members', many, ['1001', '2002'], ['1002', '2001']],
  ['long members', [], [`"${long}a"`], [`"${long}b"`]],
])(
  'a set with %s that grows differently after a restore gets a different tag',
  (_, base, lost, now) => {
    const backup = setOf(base);
    etagOf(backup);
    expect(etagOf(setOf(now, backup))).not.toBe(etagOf(setOf(lost, backup)));
    expect(etagOf(setOf(now, backup))).toBe(etagOf(setOf([...base, ...now].toReversed())));
  },
);

test('no two small sets of numbers share a tag', () => {
  const numbers = Array.from({ length: 100 }, (_, at) => `${at}`);
  const pairs = numbers.flatMap((a, at) => numbers.slice(at + 1).map((b) => [a, b]));
  expect(new Set(pairs.map((pair) => etagOf(setOf(pair)))).size).toBe(pairs.length);
});

test.each([
  [many, '3xyu54nv9l'],
  [[`"${long}a"`], '6jtdh4ii3g'],
  [['"ann"', '"ben"', '"cleo"', '"dan"', '"hello"'], '59fvi5yvie'],
])('a set with the former kind of tag keeps it until it grows (%#)', (elements, tag) => {
  const former = afterRestart({ ...setOf(elements), hasFormerTag: true }, 2);
  const part = setOf(elements.slice(0, 1));
  const same = [former, joinCapsules(former, part), joinCapsules(part, former)];
  expect(same.map(etagOf)).toEqual([tag, tag, tag]);
  const grown = [setOf(['"new"'], former), joinCapsules(setOf(['"new"']), former)];
  for (const set of grown) expect(etagOf(set)).toBe(etagOf(setOf([...elements, '"new"'])));
});
