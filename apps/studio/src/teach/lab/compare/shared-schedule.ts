/** The cells and the headline of the schedule that both levels share. Pure. */
import { verbOf } from '@stormglass/contract/lab';
import type { Sentence } from '../../../base/text/event-sentence.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { type Cell, cellsOf, nodeName } from '../schedule-grid/cells.ts';
import type { Comparison } from './comparison.ts';
import { type Difference, mainDifference } from './differences.ts';

export function sharedCells(
  { sides: [left, right], differences }: Comparison,
  followed: string | undefined,
): Cell[] {
  const differing = new Set(differences.map(({ step }) => step));
  const leftCells = cellsOf(left.play, followed);
  return cellsOf(right.play, followed).map((cell, at) => {
    const leftCell = leftCells[at] ?? cell;
    const isDifferent = differing.has(at + 1);
    if (leftCell.absence === cell.absence) return { ...cell, isDifferent };
    const [shown, lacking] = cell.absence === undefined ? [cell, left] : [leftCell, right];
    return { ...shown, isDifferent, absence: `does not happen at ${levelWords(lacking.level)}` };
  });
}

function subjectOf({ kind, key = '', accesses }: Difference, label: string): Sentence {
  if (kind === 'stored') return ['the commit of ', { key }];
  if (kind === 'restart') return ['the run restarts at one level'];
  const access = accesses?.[1] ?? accesses?.[0];
  return access === undefined
    ? [label]
    : [`${nodeName(access)} ${verbOf(access.operation)} `, { key }];
}

export function headlineOf(
  { differences }: Comparison,
  cells: readonly Cell[],
  step: number,
): Sentence {
  const label = cells[step - 1]?.label;
  if (label === undefined) return ['No steps yet. Choose what comes next.'];
  if (differences.length === 0)
    return [
      `${cells.length === 1 ? 'The one step gives' : `All ${countText(cells.length, 'step')} give`} the same at both levels.`,
    ];
  const difference = differences.find((one) => one.step === step);
  if (difference === undefined) return [`The same at both levels: step ${step}, ${label}`];
  const title =
    difference === differences[0]
      ? 'First difference'
      : difference === mainDifference(differences)
        ? 'Main difference'
        : 'Another difference';
  return [`${title}: step ${step}, `, ...subjectOf(difference, label)];
}
