/** The rows of an object, and the names that fields give them. Pure. */
import {
  type Chip,
  chipId,
  EMPTY,
  type FormValue,
  isChip,
  isFieldChip,
  originOf,
  type Row,
  rowsValue,
  shapeOf,
} from '../../base/document/form-values.ts';

export const isEmpty = (value: FormValue): boolean => shapeOf(value).kind === 'empty';

export function rowsOf(value: FormValue | undefined): readonly Row[] {
  const shape = shapeOf(value ?? EMPTY);
  return shape.kind === 'rows' ? shape.rows : [];
}

/** @param shown the chip's name on the screen */
export function rowNameOf(chip: Chip, shown: string): string {
  // The answer of `get-rates` is the rates.
  const whole = shown.replace(/^(?:get|post|put|patch|delete)-/u, '');
  if (isFieldChip(chip))
    return originOf(chip).names.findLast((name) => !/^\d+$/u.test(name)) ?? whole;
  if ('$run' in chip) return chip.$run;
  return '$link' in chip ? 'link' : 'token';
}

export function unusedName(rows: readonly Row[], stem: string): string {
  let name = stem;
  for (let count = 2; rows.some(([taken]) => taken === name); count += 1) name = `${stem}${count}`;
  return name;
}

/**
 * A list gets an item, and an object a row. One value becomes the first row.
 * @param nameOf names a row after its chip
 */
export function withAdded(
  holder: FormValue | undefined,
  added: FormValue,
  nameOf: (chip: Chip) => string,
): FormValue {
  const shape = shapeOf(holder ?? EMPTY);
  if (shape.kind === 'list') return [...shape.items, added];
  const isAlone = holder !== undefined && shape.kind !== 'rows' && shape.kind !== 'empty';
  const rows: readonly Row[] = isAlone
    ? [[isChip(holder) ? nameOf(holder) : 'value', holder]]
    : rowsOf(holder).filter(([name, one]) => name !== '' || !isEmpty(one));
  const stem = isChip(added) ? nameOf(added) : '';
  const name =
    stem === '' && rows.every(([one]) => one !== '') ? '' : unusedName(rows, stem || 'row');
  return rowsValue([...rows, [name, added]]);
}

/**
 * The two rows of a value that is one field and gets another. `undefined` if the new field replaces the value:
 * that is not a field, the same one, or only the editor's proposal.
 */
export function withSecondField(
  value: FormValue,
  added: Chip,
  proposed: FormValue | undefined,
  nameOf: (chip: Chip) => string,
): FormValue | undefined {
  if (!isChip(value)) return undefined;
  const isReplaced = [added, proposed].some((one) => isChip(one) && chipId(one) === chipId(value));
  return isReplaced ? undefined : withAdded(value, added, nameOf);
}

export type Layout = 'one' | 'rows' | 'list';

export function layoutOf(value: FormValue): Layout {
  const { kind } = shapeOf(value);
  return kind === 'rows' || kind === 'list' ? kind : 'one';
}

/** Keeps as much of the value as the layout can hold. */
export function laidOut(
  value: FormValue,
  layout: Layout,
  nameOf: (chip: Chip) => string,
): FormValue {
  const shape = shapeOf(value);
  if (layoutOf(value) === layout) return value;
  const own = shape.kind === 'rows' ? shape.rows.map(([, one]) => one) : [value];
  const inner = shape.kind === 'list' ? shape.items : own;
  const [first = EMPTY] = inner;
  if (layout === 'one') return inner.length === 1 && layoutOf(first) === 'one' ? first : EMPTY;
  if (layout === 'list') return shape.kind === 'rows' ? [value] : inner;
  if (inner.length === 1 && layoutOf(first) === 'rows') return first;
  return inner.reduce<FormValue>((rows, one) => withAdded(rows, one, nameOf), {});
}
