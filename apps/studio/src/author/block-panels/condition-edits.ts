/** The settings of a condition that follow from its fields. Pure. */
import { isChip, isFieldChip } from '../../base/document/form-values.ts';
import type { Condition } from '../../base/document/forms.ts';
import { isEmpty } from '../drawing/row-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { isUntyped } from '../example/fields.ts';
import type { Preview } from '../example/preview.ts';

export function fitted(
  sketch: Sketch,
  preview: Preview,
  { left, test, right }: Condition,
): Condition {
  if (right !== undefined) {
    const hasText = [left, right].some((side) => isChip(side) && isUntyped(sketch, preview, side));
    return { left, test, right, ...(hasText && { isUntyped: true }) };
  }
  if (!isChip(left) || !isFieldChip(left)) return { left, test };
  // A test of emptiness needs no stand-in for a missing field.
  const { else: standIn = null, ...bare } = left;
  return { left: isEmpty(standIn) ? bare : left, test };
}
