import fc from 'fast-check';
import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { formatClock } from '../clock/vector-clock.ts';
import { afterEarlierMerges, applyMerge } from './apply-merge.ts';
import { encodedBytes, newestTimestamp, valueOf, versionOf } from './capsule-view.ts';
import type { Capsule, MapCapsule, MergeOperand } from './capsule.ts';
import { deletion } from './delete-capsule.ts';
import { deltaSince, lacksBase, withoutGaps } from './delta.ts';
import { etagOf } from './etag.ts';
import { joinCopies } from './join-capsules.ts';

type Step = { readonly writer: string; readonly operand: MergeOperand | 'delete' };

/** The writes as their writers publish them, and the key after each. */
function play(steps: readonly Step[]) {
  const writes: Capsule[] = [];
  const states: Capsule[] = [];
  for (const [index, { writer, operand }] of steps.entries()) {
    const held = states.at(-1);
    const by = { writer, counter: index + 1, timestamp: index + 1, dependencies: NO_DEPENDENCIES };
    const made =
      operand === 'delete' ? deletion(held, by) : (applyMerge(held, operand, by) as Capsule);
    writes.push(operand === 'delete' ? made : afterEarlierMerges(made, writer, held));
    states.push(joinCopies(held, writes.at(-1)!));
  }
  return { writes, states };
}

const adding = (writer: string, element: number): Step => ({
  writer,
  operand: { kind: 'set', elements: [`${element}`] },
});
const shown = (capsule: Capsule) => [valueOf(capsule), formatClock(versionOf(capsule))];
const isWhole = (capsule: Capsule): boolean => !lacksBase('absent', capsule);

test('[LAT13] a join of merges and pushes is complete only if it contains every merge that it counts', () => {
  const kinds = fc.array(fc.constantFrom('a', 'a', 'b', 'b', 'delete'), { maxLength: 7 });
  const property = fc.property(kinds, fc.array(fc.nat(), { minLength: 1 }), (drawn, picks) => {
    const steps = ['a', ...drawn].map((writer, index): Step =>
      writer === 'delete' ? { writer: 'a', operand: 'delete' } : adding(writer, index),
    );
    const { writes, states } = play(steps);
    const pushes = states.map((state, index) => deltaSince(states[index - 1], state) ?? state);
    const all = [...writes, ...pushes];
    let joined: Capsule | undefined;
    for (const copy of picks.map((pick) => all[pick % all.length]!)) {
      const before = joined;
      joined = joinCopies(before, copy);
      if (before === undefined || isWhole(before))
        expect(lacksBase(before, copy)).toBe(!isWhole(joined));
      if (!isWhole(joined)) continue;
      const clock = versionOf(joined);
      const counted = writes.filter((_, index) => (clock.get(steps[index]!.writer) ?? 0) > index);
      expect(valueOf(joined)).toBe(valueOf(counted.reduce((a, b) => joinCopies(a, b))));
    }
    const last = joinCopies(
      joined,
      pushes.reduce((a, b) => joinCopies(a, b)),
    );
    expect([...shown(last), isWhole(last)]).toEqual([...shown(states.at(-1)!), true]);
  });
  fc.assert(property);
});

test('[LAT6] a merge has only its own members, and a read across a gap does not count its writer', () => {
  const { writes, states } = play([adding('a', 1), adding('a', 2), adding('a', 3)]);
  expect(writes[2]).toMatchObject({ elements: new Set(['3']), base: new Map([['a', 2]]) });
  const served = withoutGaps(joinCopies(states[0], writes[2]!), states[0]!);
  expect([...shown(served), isWhole(served)]).toEqual(['[1,3]', '{a:1}', true]);
});

test('[LAT14] a map that has grown field by field has the size, tag and timestamp of a copy', () => {
  const steps = Array.from({ length: 400 }, (_, index): Step => ({
    writer: `w${index % 3}`,
    operand: { kind: 'map', fields: [[`f${(index * 7) % 150}`, `${index}`]] },
  }));
  const factsOf = (map: Capsule) => [encodedBytes(map), etagOf(map), newestTimestamp(map)];
  const maps = play(steps).states as MapCapsule[];
  expect(maps.map(factsOf)).toEqual(
    maps.map((map) => factsOf({ ...map, fields: new Map(map.fields) })),
  );
});
