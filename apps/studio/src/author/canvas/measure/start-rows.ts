/** The rows of the start's card, from which its height follows. Pure. */
import { type Part, partsText, verb } from '../../../base/blocks/parts.ts';
import { type Chip, chipId } from '../../../base/document/form-values.ts';
import type { TriggerKind } from '../../triggers/trigger-texts.ts';
import { MEASURES, upToGrid, WIDE_MIN } from './card-geometry.ts';
import { emsOf, linesOf } from './text-width.ts';

export interface StartTitle {
  /** Both are absent for *By hand*. */
  readonly trigger?: string;
  readonly kind?: TriggerKind;
  readonly parts: readonly Part[];
  /** The words below it, such as the time of the next run. Empty if there are none. */
  readonly note: string;
}

export interface StartField {
  readonly name: string;
  /** Absent if a run needs a value that the example lacks. */
  readonly value: string | undefined;
  /** Absent for an open port, which no other card can use. */
  readonly chip?: Chip;
}

export interface StartRows {
  readonly titles: readonly StartTitle[];
  readonly hasExamples: boolean;
  readonly fields: readonly StartField[];
  /** The number of fields that are left out. */
  readonly more: number;
  readonly foot: readonly (readonly Part[])[];
  /** The foot ends with what the example's caller gets. */
  readonly hasAnswer?: boolean;
}

export const BY_HAND: StartRows = {
  titles: [{ parts: [verb('By hand')], note: '' }],
  hasExamples: false,
  fields: [],
  more: 0,
  foot: [],
};

export const START_MEASURES = { note: 24, examples: 32, field: 28, padding: 3, foot: 24 };

export const titleHeightOf = ({ parts }: StartTitle, width: number): number =>
  MEASURES.title + MEASURES.row * (Math.min(3, linesOf(parts, width - MEASURES.indent - 12)) - 1);

/** The texts of the foot share a row if they fit. */
export const footRowsOf = ({ foot }: StartRows, width: number): number =>
  12.5 * emsOf(foot.map(partsText).join('    ')) < width - 28
    ? Math.min(1, foot.length)
    : foot.length;

const fieldsTopOf = ({ titles, hasExamples }: StartRows, width: number): number =>
  titles.reduce(
    (sum, title) =>
      sum + titleHeightOf(title, width) + (title.note === '' ? 0 : START_MEASURES.note),
    0,
  ) + (hasExamples && width >= WIDE_MIN ? START_MEASURES.examples : 0);

export function startHeightOf(rows: StartRows, width: number): number {
  const { field, padding, foot } = START_MEASURES;
  const count = rows.fields.length + Math.min(1, rows.more);
  const below = (count === 0 ? 0 : count * field + 2 * padding) + footRowsOf(rows, width) * foot;
  // A narrow start has its examples below the fields.
  const examples = rows.hasExamples && width < WIDE_MIN ? START_MEASURES.examples : 0;
  return upToGrid(fieldsTopOf(rows, width) + examples + below + (below === 0 ? 0 : 6));
}

/** From the card's top; `undefined` if it does not list the field. */
export function fieldMiddleOf(rows: StartRows, width: number, chip: Chip): number | undefined {
  const at = rows.fields.findIndex(
    (candidate) => candidate.chip !== undefined && chipId(candidate.chip) === chipId(chip),
  );
  const { field, padding } = START_MEASURES;
  return at === -1 ? undefined : fieldsTopOf(rows, width) + padding + (at + 0.5) * field;
}
