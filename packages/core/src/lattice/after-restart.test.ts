// Tests how a cluster restart compacts a register with very many siblings.
import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { EMPTY_CLOCK, type VectorClock } from '../clock/vector-clock.ts';
import { afterRestart, SIBLING_WRITERS_KEPT_MAX } from './after-restart.ts';
import { versionOf } from './capsule-view.ts';
import type { RegisterCapsule } from './capsule.ts';
import { joinRegisters, registerOf } from './register-capsule.ts';

const put = (writer: string, timestamp: number, context: VectorClock = EMPTY_CLOCK) =>
  registerOf({
    writer,
    counter: 1,
    timestamp,
    context,
    dependencies: NO_DEPENDENCIES,
    value: `"${writer}"`,
  });

/** Each pair of siblings shares a timestamp. */
const siblings = (count: number, from = 0): RegisterCapsule =>
  Array.from({ length: count }, (_, n) =>
    put(`w${from + n}`, 100 * (1 + ((from + n) >> 1))),
  ).reduce(joinRegisters);

const restarted = (capsule: RegisterCapsule, start = 2) =>
  afterRestart(capsule, start) as RegisterCapsule;
const valuesOf = ({ writes }: RegisterCapsule) => writes.map(({ value }) => value);

test('[CR13] very many siblings keep their order under one writer, and one put replaces them all', () => {
  const before = siblings(300);
  const after = restarted(before);
  expect(versionOf(after).size).toBe(1);
  expect(valuesOf(joinRegisters(put('new', 1), after))).toEqual([...valuesOf(before), '"new"']);
  const replaced = joinRegisters(after, put('new', 1e6, versionOf(after)));
  expect(valuesOf(replaced)).toEqual(['"new"']);
  expect(versionOf(replaced).size).toBe(2);
});

test('[CR13] fewer siblings keep their dots, which session tokens name', () => {
  const before = siblings(SIBLING_WRITERS_KEPT_MAX);
  expect(restarted(before)).toEqual(before);
});

test('[CR13] a put that saw renamed siblings replaces just those, even after further restarts', () => {
  const seen = versionOf(restarted(siblings(100)));
  const later = siblings(100, 100);
  const after = restarted(joinRegisters(restarted(siblings(100), 3), later), 4);
  const joined = joinRegisters(after, put('new', 1e6, seen));
  expect(valuesOf(joined)).toEqual(['"new"', ...valuesOf(later)]);
});
