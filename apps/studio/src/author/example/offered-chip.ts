/** The chip that a slot takes for a field that is dropped, clicked or typed. Pure. */
import { stemOf } from '../../base/document/block-functions.ts';
import {
  type Chip,
  chipAt,
  chipId,
  type FieldChip,
  isFieldChip,
  originOf,
} from '../../base/document/form-values.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { chipFor, fieldGroupsOf, isOptional } from './fields.ts';
import type { Preview } from '../../base/blocks/preview.ts';

const rootOf = (chip: FieldChip): string => chipId(chipAt({ ...originOf(chip), names: [] }));

/** @param holders the chips for which it stands in */
export function offeredChip(
  sketch: Sketch,
  preview: Preview,
  id: string,
  chip: Chip,
  holders: readonly Chip[] = [],
): Chip {
  const card = sketch.card(id);
  if (card === undefined || !isFieldChip(chip)) return chip;
  const usable = fieldGroupsOf(sketch, preview, id)
    .flatMap(({ isUsable, fields }) => (isUsable ? fields : []))
    .flatMap(({ chip: own, ...field }) => (isFieldChip(own) ? { ...field, chip: own } : []));
  const listed = usable.find((one) => chipId(one.chip) === chipId(chip));
  const { mayBeMissing = false, isStored = false } =
    listed ?? usable.find((one) => rootOf(one.chip) === rootOf(chip)) ?? {};
  const block = card.form?.block;
  const offer = (asks: boolean) =>
    chipFor({ chip, isStored, mayBeMissing: asks }, block && { block, at: [] });
  // A parameter that is not sent is not 1, which needs no question.
  if (isOptional(sketch, preview, chip))
    return block === 'if' && holders.length === 0 ? { ...chip, leaveOut: true } : offer(true);
  const mayLack = (...chips: Chip[]) =>
    sketch.mayLack(card.entry, ...chips.filter(isFieldChip).map(originOf));
  // Such a chip is amber by itself, but only until Timed out has a line. An empty stand-in would stay.
  if (sketch.mayGiveNull(originOf(chip).node)) return offer(false);
  // The answer to a wait may lack its note, even if the wait has run.
  if (!mayBeMissing || sketch.card(originOf(chip).node)?.kind === 'wait')
    return offer(mayBeMissing);
  if (!mayLack(...holders, chip)) return offer(false);
  // After a join, the other way may give a field of the same name.
  const [twin, other] = usable.filter(
    (field) =>
      listed !== undefined &&
      stemOf(field.name) === stemOf(listed.name) &&
      mayLack(field.chip) &&
      !mayLack(...holders, chip, field.chip),
  );
  return twin !== undefined && other === undefined ? { ...chip, else: twin.chip } : offer(true);
}
