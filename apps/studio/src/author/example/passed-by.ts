/** The failure of a block that the example passes by, and that a run on its way would meet. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { isFieldChip, leavesOf, originOf } from '../../base/document/form-values.ts';
import { chipsInForm, slotsOf } from '../../base/document/forms.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { CardPreview } from '../../base/blocks/preview.ts';

/** `undefined` if the field's source may be another on that way: the request, an item, or one that an *If* tests. */
export function failureOnItsWay(
  { drawing }: Sketch,
  { form }: Card,
  { way, error }: CardPreview,
): string | undefined {
  if (way !== 'skipped' || form === undefined || error?.isOfCaller !== false) return undefined;
  const [source] = slotsOf(form)
    .flatMap(({ value, at }) => [...leavesOf(value, at)])
    .flatMap(({ shape, at }) =>
      shape.kind === 'chip' && isFieldChip(shape.chip) && at.join() === error.at?.join()
        ? (originOf(shape.chip).node ?? [])
        : [],
    );
  const isTested = drawing.cardById
    .values()
    .flatMap((one) => (one.form?.block === 'if' ? chipsInForm(one.form) : []))
    .some((chip) => isFieldChip(chip) && originOf(chip).node === source);
  return source === undefined || isTested ? undefined : `On this way: ${error.message}`;
}
