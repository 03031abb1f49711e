/**
 * Marks the chips whose field is a list in the example. A form or a query sends a list of one value as that
 * value alone, and *contains* would then search the string for a part. Pure.
 */
import type { Preview } from '../../base/blocks/preview.ts';
import {
  type Chip,
  type FormValue,
  isChip,
  isFieldChip,
  originOf,
} from '../../base/document/form-values.ts';
import { type Form, mapFormChips } from '../../base/document/forms.ts';
import { formCommands, PARTS } from '../drawing/form-edits.ts';
import type { Command } from '../../base/document/command.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { valueOfChip } from './fields.ts';

/**
 * Marks the request's fields, and whatever *contains* searches. Elsewhere, a service that sends a string in
 * place of a list is reporting a failure, and the block should fail too.
 */
export function withListsMarked(sketch: Sketch, preview: Preview, card: string, form: Form): Form {
  function marked(chip: Chip): Chip {
    if (!isFieldChip(chip) || chip.isList !== undefined) return chip;
    const value = valueOfChip(sketch, preview, chip, card);
    const isList = Array.isArray(value) && value.every((item) => typeof item !== 'object');
    return isList ? { ...chip, isList } : chip;
  }
  const ofRequest = [PARTS, sketch.drawing.start.receiver?.id ?? PARTS];
  const next = mapFormChips(form, (chip) =>
    isFieldChip(chip) && ofRequest.includes(originOf(chip).node ?? '') ? marked(chip) : chip,
  );
  if (!('conditions' in next)) return next;
  const searched = (left: FormValue) => (isChip(left) ? marked(left) : left);
  const conditions = next.conditions.map((condition) =>
    condition.test === 'contains' ? { ...condition, left: searched(condition.left) } : condition,
  );
  return { ...next, conditions };
}

/** The commands that mark the lists in all blocks with a form. */
export function markListsCommands(sketch: Sketch, preview: Preview): Command[] {
  const commands: Command[] = [];
  for (const { id, form } of sketch.drawing.cardById.values()) {
    if (form === undefined) continue;
    const next = withListsMarked(sketch, preview, id, form);
    if (JSON.stringify(next) === JSON.stringify(form)) continue;
    // The blocks of a box share a node, so each edit builds on the one before.
    const edit = formCommands(sketch.after(commands), id, next, (block) => block);
    if (typeof edit !== 'string') commands.push(...edit);
  }
  return commands;
}
