/** Replaces *Get*, *Add* and *Put* of one key with a *Count*, which loses no update. Pure. */
import type { NodeId } from '@stormglass/core';
import type { Card } from '../../base/blocks/drawing.ts';
import { BLOCKS } from '../../base/blocks/kinds/table.ts';
import { hasOwnCode } from '../../base/blocks/program.ts';
import type { Command } from '../../base/document/command.ts';
import { optionsOf } from '../../base/document/document.ts';
import {
  chipsOf,
  type FormValue,
  isChip,
  isFieldChip,
  originOf,
  textPartsOf,
  textValue,
} from '../../base/document/form-values.ts';
import { chipsInForm, type Form, FORM_PORT } from '../../base/document/forms.ts';
import { removeCardCommands, renameCommands } from './card-edits.ts';
import { isSameKey, keyOf } from './card-keys.ts';
import { unusedNameOf } from './card-names.ts';
import type { Fix } from './finding.ts';
import { type Edit } from './line-edits.ts';
import type { Sketch } from './sketch.ts';

export interface CountPlan {
  readonly get: Card;
  readonly add: Card;
  readonly put: Card;
  /**
   * It has a new key: a plain value cannot become a counter, and the published version still puts the old
   * one.
   */
  readonly count: Extract<Form, { readonly lattice: 'counter' }>;
}

const KEY_PREFIX = 'count:';

/** Whether the value is the whole result of the card. A missing one may count as 0, but as nothing else. */
function isResultOf(value: FormValue, { id }: Card): boolean {
  if (!isChip(value) || !isFieldChip(value)) return false;
  const { node, isError, names } = originOf(value);
  return node === id && !isError && names.length === 0 && (value.else ?? 0) === 0;
}

const usesCard = (value: FormValue, { id }: Card): boolean =>
  chipsOf(value).some((chip) => isFieldChip(chip) && originOf(chip).node === id);

/**
 * The card before this one, if a single plain line joins the two, and no other line leaves it or enters
 * this.
 */
function soleSourceOf(sketch: Sketch, card: Card | undefined): Card | undefined {
  const { lines } = sketch.drawing;
  const [line, second] = lines.filter(({ to }) => to === card?.id);
  if (line === undefined || second !== undefined || line.output.when !== undefined)
    return undefined;
  return lines.filter(({ from }) => from === line.from).length === 1
    ? sketch.card(line.from)
    : undefined;
}

/** `undefined` unless a *Count* would do exactly what the three blocks that end in this *Put* do. */
export function countPlanOf(sketch: Sketch, putId: NodeId): CountPlan | undefined {
  const put = sketch.card(putId);
  const add = soleSourceOf(sketch, put);
  const get = soleSourceOf(sketch, add);
  if (put?.form?.block !== 'put' || add?.form?.block !== 'add' || get?.form?.block !== 'get')
    return undefined;
  const { key, value, onlyIfNew, ttlMs } = put.form;
  const { number, amount: other } = add.form;
  const amount = isResultOf(number, get) ? other : isResultOf(other, get) ? number : undefined;
  if (amount === undefined || usesCard(amount, get) || !isResultOf(value, add)) return undefined;
  if (onlyIfNew || ttlMs !== undefined || !isSameKey(key, get.form.key)) return undefined;

  const three = [get, add, put];
  const newKey = textValue([KEY_PREFIX, ...(textPartsOf(key) ?? chipsOf(key).slice(0, 1))]);
  const others = [...sketch.drawing.cardById.values()].filter((card) => !three.includes(card));
  const isInTheWay = (card: Card) =>
    [key, newKey].some((own) => isSameKey(own, keyOf(card))) ||
    (card.form !== undefined &&
      chipsInForm(card.form).some((chip) => usesCard(chip, get) || usesCard(chip, put)));
  // A function's port may take the result of the Get or of the Put, and a line may handle the Put's failure.
  const isDependedOn = sketch.document.edges.some(
    ({ from, to, parameter, when }) =>
      (from === get.id && to !== add.id) || (from === put.id && (parameter ?? when) !== undefined),
  );
  const isSpecial = ({ node }: Card) =>
    hasOwnCode(node, sketch.program) || (node.each ?? node.repeat) !== undefined;
  if (isDependedOn || others.some(isInTheWay) || three.some(isSpecial)) return undefined;
  return { get, add, put, count: { block: 'merge', lattice: 'counter', key: newKey, amount } };
}

/** The *Add* becomes the *Count*, so that the chips of its sum then stand for the count. */
export const countInsteadFix = (putId: NodeId): Fix => ({
  label: 'Count instead',
  blocks: ['merge'],
  edit(sketch, functionOf): Edit {
    const plan = countPlanOf(sketch, putId);
    if (plan === undefined) return 'These blocks have changed, and can no longer become a Count.';
    const { get, add, put, count } = plan;
    const options = { ...optionsOf(add.node), arguments: { [FORM_PORT]: count } };
    const place = sketch.document.places.get(get.id);
    const changed: Command[] = [
      { type: 'set-options', id: add.id, options, function: functionOf('merge') },
      { type: 'move-nodes', places: place === undefined ? [] : [[add.id, place]] },
    ];
    const commands = [
      ...changed,
      ...removeCardCommands(sketch.after(changed), [get.id, put.id], functionOf),
    ];
    const after = sketch.after(commands);
    const renamed = renameCommands(
      after,
      add.id,
      unusedNameOf(after.document, BLOCKS.merge.nodeName(count) ?? 'count'),
    );
    return typeof renamed === 'string' ? renamed : [...commands, ...renamed];
  },
});
