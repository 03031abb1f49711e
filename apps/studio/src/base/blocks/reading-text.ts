/** The words for the way in which a chip reads its field. Pure. */
import { type Chip, isFieldChip } from '../document/form-values.ts';

const READINGS = {
  number: 'as a number',
  count: 'as a count',
  lines: 'as lines',
  sum: 'as its sum',
  smallest: 'as its smallest',
  largest: 'as its largest',
} as const;

/** Such as `as a count` or `as the sum of total`. */
export function readingText(chip: Chip): string | undefined {
  if (!isFieldChip(chip) || chip.as === undefined) return undefined;
  return chip.of === undefined ? READINGS[chip.as] : `as the ${chip.as} of ${chip.of.join('.')}`;
}

/** The words before the chip in a sentence, such as `the sum of total in `. */
export function readingLead(chip: Chip): string | undefined {
  if (!isFieldChip(chip) || [undefined, 'number', 'lines'].includes(chip.as)) return undefined;
  return `the ${chip.as} of ${chip.of === undefined ? '' : `${chip.of.join('.')} in `}`;
}
