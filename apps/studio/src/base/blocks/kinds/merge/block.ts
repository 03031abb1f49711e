/** The blocks that merge into a lattice: *Count*, *Add to a set* and *Keep the largest*. */
import { ArrowUpToLine, Blend, Tally5 } from 'lucide-react';
import { EMPTY, type FormValue } from '../../../document/form-values.ts';
import { keyWordOf, nameAfterKey } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { briefValue, strong, valuePieces } from '../../preview-pieces.ts';
import { isUnknown, readable } from '../../preview.ts';
import { saying } from '../../wording.ts';
import type { Block, Entry, FormOfKind } from '../block.ts';
import { playMerge } from './run.ts';

type Merge = FormOfKind<'merge'>;

const SHARED = { tone: 'key', group: 'Keys and services' } as const;

const ENTRIES: Readonly<Record<Merge['lattice'], Entry<Merge>>> = {
  counter: {
    ...SHARED,
    id: 'count',
    title: 'Count',
    icon: Tally5,
    hint: 'Add to a counter, and lose no update',
    searchWords: 'counter increment decrement tally total votes merge lattice crdt',
    firstName: 'count',
    blank: { block: 'merge', lattice: 'counter', key: EMPTY, amount: 1 },
  },
  set: {
    ...SHARED,
    id: 'set',
    title: 'Add to a set',
    icon: Blend,
    hint: 'Collect each item once',
    searchWords: 'unique distinct collect members union merge lattice crdt',
    firstName: 'add',
    blank: { block: 'merge', lattice: 'set', key: EMPTY, item: EMPTY },
  },
  max: {
    ...SHARED,
    id: 'max',
    title: 'Keep the largest',
    icon: ArrowUpToLine,
    hint: 'Keep the highest number of all runs',
    searchWords: 'maximum highest best record score merge lattice crdt',
    firstName: 'max',
    blank: { block: 'merge', lattice: 'max', key: EMPTY, number: EMPTY },
  },
};

/** The slot with what the block merges. */
export function contributionSlotOf(form: Merge): readonly [name: string, value: FormValue] {
  if (form.lattice === 'set') return ['item', form.item];
  return form.lattice === 'counter' ? ['amount', form.amount] : ['number', form.number];
}

export const mergeBlock: Block<'merge'> = {
  entries: [ENTRIES.counter, ENTRIES.set, ENTRIES.max],
  entryOf: ({ lattice }) => ENTRIES[lattice],
  run: playMerge,
  prompts: {
    key: 'Say which key to merge into.',
    amount: 'Say how much to add.',
    item: 'Say what to add to the set.',
    number: 'Say which number to offer.',
  },
  nodeName: ({ lattice, key }) => nameAfterKey(ENTRIES[lattice].firstName, key),
  resultName: ({ key }) => keyWordOf(key),
  sentence(form, { partsOf }) {
    const [slot, value] = contributionSlotOf(form);
    const [offered, key] = [partsOf(value, slot), partsOf(form.key, 'key', true)];
    if (form.lattice === 'counter') return saying('Count', [...offered, words(' in '), ...key]);
    return form.lattice === 'set'
      ? saying('Add', [...offered, words(' to the set '), ...key])
      : saying('Keep', [words('the largest '), ...offered, words(' in '), ...key]);
  },
  previewLine(_form, { operation, room }) {
    if (operation?.kind !== 'merge') return undefined;
    const [key, stored, value] = [
      readable(operation.key),
      briefValue(operation.stored),
      briefValue(operation.value),
    ];
    if (
      JSON.stringify(operation.stored) === JSON.stringify(operation.value) &&
      !isUnknown(operation.value)
    )
      return [strong(key), words(' stays '), code(value)];
    return operation.lattice === 'set' || isUnknown(operation.stored)
      ? [strong(key), words(' becomes '), ...valuePieces(operation.value, room - key.length - 9)]
      : [strong(key), words(' goes from '), code(stored), words(' to '), code(value)];
  },
  settings: (form) => ({ Merges: ENTRIES[form.lattice].title }),
  effects: ({ key }) => ({ merges: key, needsCommit: true, hasFields: true }),
};
