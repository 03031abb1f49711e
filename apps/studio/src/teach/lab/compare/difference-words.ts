/** The headline of a step at two levels. Pure. */
import { verbOf } from '@stormglass/contract/lab';
import type { Sentence } from '../../../base/text/event-sentence.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { nameOfCall, withLetter } from '../play/actors.ts';
import { cellOfMove } from '../play/cells.ts';
import type { Comparison } from './comparison.ts';
import { type Difference, mainDifference } from './differences.ts';

function subjectOf(
  { experiment, sides: [, { play }] }: Comparison,
  { kind, key = '', accesses }: Difference,
  label: string,
): Sentence {
  if (kind === 'stored') return ['the commit of ', { key }];
  if (kind === 'restart') return ['the run restarts at one level'];
  const access = accesses?.[1] ?? accesses?.[0];
  return access === undefined
    ? [label]
    : [
        `${nameOfCall(experiment, play, access.run, access.node)} ${verbOf(access.operation)} `,
        { key },
      ];
}

/** `undefined` where the levels agree in this step, but not in all. */
export function differenceSentence(comparison: Comparison, step: number): Sentence | undefined {
  const {
    differences,
    sides: [, { steps }],
  } = comparison;
  const move = steps[step - 1]?.move;
  if (move === undefined) return undefined;
  if (differences.length === 0)
    return [
      `${steps.length === 1 ? 'The one step gives' : `All ${countText(steps.length, 'step')} give`} the same at both levels.`,
    ];
  const difference = differences.find((candidate) => candidate.step === step);
  if (difference === undefined) return undefined;
  const title =
    difference === differences[0]
      ? 'First'
      : difference === mainDifference(differences)
        ? 'Main'
        : 'Another';
  return [
    `${title} difference: `,
    ...subjectOf(
      comparison,
      difference,
      cellOfMove(withLetter(comparison.sides[1].play, move)).label,
    ),
    '.',
  ];
}
