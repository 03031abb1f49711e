/** The form with which a block begins. Pure. */
import { isErrorEdge, NEVER } from '@stormglass/core';
import { START } from '../../base/blocks/drawing.ts';
import {
  type FormValue,
  isChip,
  isFieldChip,
  originOf,
  type Chip,
  chipId,
} from '../../base/document/form-values.ts';
import type { Form } from '../../base/document/forms.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { chipFor, fieldGroupsOf } from '../example/fields.ts';
import type { Preview } from '../../base/blocks/preview.ts';
import { withOnlyNew } from '../../base/blocks/kinds/each/only-new.ts';
import { amountPathOf } from '../example/item-paths.ts';
import type { Sketch } from '../drawing/sketch.ts';

const GIVERS = new Set(['get', 'merge', 'add', 'make', 'function', 'dag']);

/** The nearest card on each way to this one that gives a value, or else the start. */
function nearestGivers(sketch: Sketch, id: string): ReadonlySet<string> {
  const row = sketch.card(sketch.card(id)?.box)?.row;
  if (row !== undefined) {
    const before = row.slice(
      0,
      row.findIndex((one) => one.id === id),
    );
    return new Set([before.findLast(({ kind }) => GIVERS.has(kind))?.id ?? 'item']);
  }
  const [seen, found] = [new Set([id]), new Set<string>()];
  for (const seenId of seen)
    for (const { from } of sketch.drawing.lines.filter(({ to }) => to === seenId))
      (from === START || GIVERS.has(sketch.card(from)?.kind ?? '') ? found : seen).add(from);
  return found;
}

/** The field `id` of a list whose items all have one. */
export function eachKeyOf(list: unknown): string | undefined {
  const ids = Array.isArray(list)
    ? list.map((item) => (isRecord(item) ? item['id'] : undefined))
    : [];
  const isId = (id: unknown) => typeof id === 'string' || typeof id === 'number';
  return ids.length > 0 && ids.every(isId) ? 'id' : undefined;
}

/** The form that the cards before a new block propose. With two that could be meant, a slot stays empty. */
export function firstFormOf(sketch: Sketch, preview: Preview, id: string): Form | undefined {
  const form = sketch.card(id)?.form;
  const groups = fieldGroupsOf(sketch, preview, id).filter(({ isUsable }) => isUsable);
  const list = groups.flatMap(({ fields }) => fields).find(({ value }) => Array.isArray(value));
  if (form?.block === 'each') {
    const listed = list === undefined ? form : { ...form, list: chipFor(list) };
    if (form.onlyNew === undefined) return list && listed;
    // The entry of the library has no prefix, since each box needs its own.
    return withOnlyNew({ ...listed, keyBy: eachKeyOf(list?.value) });
  }
  if (form?.block === 'make' && form.name === 'sum' && list !== undefined) {
    const [chip, of] = [chipFor(list), amountPathOf(list.value)];
    return isFieldChip(chip)
      ? { ...form, value: { ...chip, as: 'sum', ...(of && { of }) } }
      : undefined;
  }
  // A 200 would tell the caller that all is well.
  if (form?.block === 'respond' && followsFailure(sketch, id)) return { ...form, status: 500 };
  if (form?.block !== 'put' && form?.block !== 'add') return undefined;
  const [giver, other] = nearestGivers(sketch, id);
  const [whole] =
    groups.find(({ source }) => other === undefined && source === giver)?.fields ?? [];
  if (whole === undefined) return undefined;
  if (form.block === 'add')
    return isRecord(whole.value)
      ? undefined
      : { ...form, number: chipFor(whole, { block: 'add', at: ['number'] }) };
  if (isTestedForEmpty(sketch, whole.chip) || isPutBefore(sketch, id, whole.chip)) return undefined;
  return { ...form, key: keyBehind(sketch, whole.chip) ?? form.key, value: chipFor(whole) };
}

/** Whether every run that comes here has had a failure. */
function followsFailure({ possible, drawing }: Sketch, id: string): boolean {
  const { formulas } = possible;
  const failures = drawing.precedence.lines.filter(isErrorEdge).map((line) => possible.taken(line));
  const runs = possible.runs(id);
  return runs !== NEVER && formulas.and(runs, formulas.not(formulas.any(failures))) === NEVER;
}

/** A key that is read to see whether it is there has no value to put. */
const isTestedForEmpty = ({ drawing }: Sketch, chip: Chip): boolean =>
  drawing.cardById
    .values()
    .some(
      ({ form }) =>
        form?.block === 'if' &&
        form.conditions.some(
          ({ left, test }) =>
            test.endsWith('empty') && isChip(left) && chipId(left) === chipId(chip),
        ),
    );

/** A second *Put* on one way is for something else. */
const isPutBefore = ({ drawing }: Sketch, id: string, chip: Chip): boolean =>
  drawing.precedence
    .before(id)
    .values()
    .map((one) => drawing.cardById.get(one)?.form)
    .some(
      (form) => form?.block === 'put' && isChip(form.value) && chipId(form.value) === chipId(chip),
    );

/** A sum is put back under the key that its number came from. */
function keyBehind(sketch: Sketch, value: FormValue): FormValue | undefined {
  const formAt = (chip: FormValue | undefined) =>
    isChip(chip) && isFieldChip(chip) ? sketch.card(originOf(chip).node)?.form : undefined;
  const sum = formAt(value);
  const got = formAt(sum?.block === 'add' ? sum.number : undefined);
  return got?.block === 'get' ? got.key : undefined;
}
