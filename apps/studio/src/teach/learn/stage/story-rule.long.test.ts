/** Over simulated runs at every level, the shown lines and the shown vectors lead to the lit line. */
import { allLevels, type ConsistencyLevel, levelTraits } from '@stormglass/core';
import { playStory } from '@stormglass/lessons/engine';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decidingLineOf, ruleLinesOf } from '../../../base/step-picture/read-rule.ts';
import {
  countsOn,
  evaluateRule,
  needOnCard,
} from '../../../base/step-picture/testkit/evaluate-rule.ts';
import { factsOf } from './story-events.ts';
import { sessionAt } from './story-session.ts';

const key = fc.constantFrom('x', 'y');
const worker = fc.constantFrom('A', 'B', 'C');
const move = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({ kind: fc.constant('read' as const), key, moves: fc.boolean() }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('commit' as const),
      key,
      worker,
      isPair: fc.boolean(),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('write' as const), key }) },
  {
    weight: 3,
    arbitrary: fc.record({ kind: fc.constantFrom('warm' as const, 'evict' as const), key, worker }),
  },
);

type Move = typeof move extends fc.Arbitrary<infer One> ? One : never;

/** Cleo goes from worker to worker, while others commit and caches change. */
function linesOf(moves: readonly Move[]): string[] {
  let node = 0;
  const cleo = () => `cleo.n${node}@${'ABC'[node % 3]}`;
  const lines = moves.flatMap((drawn, at) => {
    if (drawn.kind === 'write') return `${cleo()} put ${drawn.key}=c${at}`;
    if (drawn.kind === 'read') {
      if (drawn.moves && node < 4) node += 1;
      return `${cleo()} get ${drawn.key}`;
    }
    if (drawn.kind !== 'commit') return `${drawn.kind} ${drawn.worker}:${drawn.key}`;
    const [run, other] = [`ann${at}.w@${drawn.worker}`, drawn.key === 'x' ? 'y' : 'x'];
    return [
      drawn.isPair ? `${run} put ${other}=a${at}` : `${run} get ${other}`,
      `${run} put ${drawn.key}=a${at}`,
    ];
  });
  return ['init x=0', 'warm B:x', 'warm C:y', ...lines, `${cleo()} get x`];
}

function linesExpected(level: ConsistencyLevel): number[] {
  const { pinsVersions, readsFormCut } = levelTraits[level];
  return [1, 3, ...(pinsVersions ? [4] : []), 5, ...(readsFormCut ? [6] : [])];
}

test.each(allLevels)('at %s', async (level) => {
  const lit = new Set<number>();
  const stories = fc.sample(fc.array(move, { minLength: 5, maxLength: 9 }), {
    seed: 1,
    numRuns: 80,
  });
  for (const lines of stories.map(linesOf)) {
    const story = await playStory(lines, level);
    for (const event of story.events) {
      const facts = factsOf(event);
      if (facts === undefined || event.kind === 'stage') continue;
      const { entries } = sessionAt(story, event);
      const shown = {
        lines: ruleLinesOf(level, facts),
        key: event.key!,
        need: facts.required,
        entries,
      };
      const place = `${event.id} of\n${lines.join('\n')}\n${JSON.stringify(facts)}`;
      const line = decidingLineOf(facts);
      expect(evaluateRule(shown), place).toBe(line);
      const need = line === 1 ? undefined : needOnCard(shown);
      if (need) expect(need, place).toEqual(countsOn(shown, facts.required ?? {}));
      lit.add(line);
    }
  }
  expect([...lit]).toEqual(expect.arrayContaining(linesExpected(level)));
});
