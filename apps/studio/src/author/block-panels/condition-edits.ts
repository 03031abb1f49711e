/** The settings of a condition that follow from its fields. Pure. */
import {
  chipId,
  EMPTY,
  type FormValue,
  isChip,
  isFieldChip,
  originOf,
} from '../../base/document/form-values.ts';
import type { Condition } from '../../base/document/forms.ts';
import { isEmpty } from '../drawing/row-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { isUntyped } from '../example/fields.ts';
import type { Preview, TestedCondition } from '../../base/blocks/preview.ts';

const isOrder = ({ test }: Condition): boolean => /^[<>]/u.test(test);

/** A missing amount is neither above a limit nor below it, so the user says what it is then. */
function asking(side: FormValue, before: FormValue | undefined): FormValue {
  if (!isChip(side) || !isFieldChip(side) || (isChip(before) && chipId(before) === chipId(side)))
    return side;
  const { leaveOut, ...bare } = side;
  return leaveOut === true ? { ...bare, else: EMPTY } : side;
}

/** @param before the condition that was edited */
export function fitted(
  sketch: Sketch,
  preview: Preview,
  edited: Condition,
  before?: Condition,
): Condition {
  const { left, test, right } = edited;
  if (right !== undefined) {
    const hasText = [left, right].some((side) => isChip(side) && isUntyped(sketch, preview, side));
    const settled = before !== undefined && isOrder(before) ? before : undefined;
    const sides = isOrder(edited) && {
      left: asking(left, settled?.left),
      right: asking(right, settled?.right),
    };
    return { left, test, right, ...sides, ...(hasText && { isUntyped: true }) };
  }
  if (!isChip(left) || !isFieldChip(left)) return { left, test };
  // A test of emptiness needs no stand-in for a missing field.
  const { else: standIn = null, ...bare } = left;
  return { left: isEmpty(standIn) ? bare : left, test };
}

/**
 * The conditions, with each searched field that is a list in the example marked as one. An edit does that by
 * itself, so this finds fields whose example came later. `undefined` if there is no such field.
 */
export function readAsLists(
  conditions: readonly Condition[],
  tested: readonly TestedCondition[],
): Condition[] | undefined {
  const next = conditions.map((condition, at) => {
    const { left, test } = condition;
    const isList = test === 'contains' && Array.isArray(tested[at]?.left);
    return isList && isChip(left) && isFieldChip(left) && left.isList === undefined
      ? { ...condition, left: { ...left, isList } }
      : condition;
  });
  return next.some((condition, at) => condition !== conditions[at]) ? next : undefined;
}

/**
 * The conditions, with each field that is a number in the example read as one, since a run may get it as a
 * text. `undefined` if they have no such field.
 */
export function readAsNumbers(
  sketch: Sketch,
  conditions: readonly Condition[],
  tested: readonly TestedCondition[],
): Condition[] | undefined {
  function read(side: FormValue, value: unknown): FormValue {
    if (typeof value !== 'number' || !isChip(side) || !isFieldChip(side)) return side;
    const kind = sketch.card(originOf(side).node ?? '')?.kind;
    return side.as !== undefined || kind === 'add' ? side : { ...side, as: 'number' };
  }
  const next = conditions.map((condition, at) => {
    if (
      condition.right === undefined ||
      condition.isUntyped === true ||
      condition.test === 'contains'
    )
      return condition;
    const [left, right] = [
      read(condition.left, tested[at]?.left),
      read(condition.right, tested[at]?.right),
    ];
    return left === condition.left && right === condition.right
      ? condition
      : { ...condition, left, right };
  });
  return next.some((one, at) => one !== conditions[at]) ? next : undefined;
}
