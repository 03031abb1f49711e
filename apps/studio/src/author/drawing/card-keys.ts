/** Compares the keys of blocks, and follows their fields back to the blocks that they come from. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import type { Effects } from '../../base/blocks/kinds/block.ts';
import { definitionOf } from '../../base/blocks/kinds/table.ts';
import {
  chipId,
  chipsOf,
  type FormValue,
  isFieldChip,
  mapChips,
  originOf,
  textPartsOf,
} from '../../base/document/form-values.ts';
import { slotsOf } from '../../base/document/forms.ts';
import type { Sketch } from './sketch.ts';

export const effectsOf = ({ form }: Card): Partial<Effects> =>
  form === undefined ? {} : definitionOf(form).effects(form);

/** The key that the block reads or changes. */
export function keyOf(card: Card): FormValue | undefined {
  const { reads, puts, merges, deletes } = effectsOf(card);
  return reads ?? puts ?? merges ?? deletes;
}

const keyText = (key: FormValue): string =>
  JSON.stringify((textPartsOf(key) ?? [key]).map((part) => mapChips(part, chipId)));

/** Whether two keys are drawn alike. Keys that are drawn differently may still turn out to be equal. */
export const isSameKey = (a: FormValue | undefined, b: FormValue | undefined): boolean =>
  a !== undefined && b !== undefined && keyText(a) === keyText(b);

export function comesBefore({ drawing }: Sketch, earlier: Card, later: Card): boolean {
  if (earlier.box === undefined || earlier.box !== later.box)
    return drawing.precedence.before(later.entry).has(earlier.entry);
  const ids = drawing.cardById.get(earlier.box)?.row.map(({ id }) => id) ?? [];
  return ids.indexOf(earlier.id) < ids.indexOf(later.id);
}

/**
 * The cards from whose results a slot of `card` is made, also through *Add*, *Make a value* and a box's
 * list.
 */
export function sourcesBehind(sketch: Sketch, card: Card, value: FormValue): Card[] {
  const sourcesIn = (user: Card, slot: FormValue) =>
    chipsOf(slot)
      .filter(isFieldChip)
      .map(originOf)
      .filter(({ isError }) => !isError)
      .flatMap(({ node }) => sketch.card(node ?? user.box ?? user.id) ?? []);
  const found = new Set(sourcesIn(card, value));
  for (const source of found) {
    const { form } = source;
    if (form?.block !== 'add' && form?.block !== 'make' && form?.block !== 'each') continue;
    const slots = slotsOf(form).filter(({ at }) => at[0] !== 'conditions');
    for (const next of slots.flatMap((slot) => sourcesIn(source, slot.value))) found.add(next);
  }
  return [...found];
}
