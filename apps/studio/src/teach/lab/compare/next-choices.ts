/** The steps that can follow the schedule at either level, those common to both first. Pure. */
import { formatMove, type Move } from '@stormglass/contract/lab';
import { levelWords } from '../../../base/text/levels.ts';
import { cellOfMove } from '../schedule-grid/cells.ts';
import type { Comparison } from './comparison.ts';

const choiceOf = (move: Move, note?: string) => ({
  ...cellOfMove(move),
  line: formatMove(move),
  note,
});

export function nextChoices({ sides, experiment }: Comparison) {
  const offers = sides.flatMap(({ level, play }) =>
    play.choices.map((choice) => ({ level, choice })),
  );
  const open = [...Map.groupBy(offers, ({ choice }) => choice.line).values()]
    .toSorted((a, b) => b.length - a.length)
    .flatMap(([offer, second]) =>
      offer === undefined
        ? []
        : choiceOf(
            offer.choice.move,
            second === undefined ? `only at ${levelWords(offer.level)}` : undefined,
          ),
    );
  const workers = sides.every(({ play }) => play.isOver) ? [] : experiment.workers;
  return [...open, ...workers.map((worker) => choiceOf({ kind: 'crash', worker }))];
}
