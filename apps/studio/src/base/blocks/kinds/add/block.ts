/** The block *Add to a number*. */
import { Diff } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import { words } from '../../parts.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playAdd } from './run.ts';

export const addBlock: Block<'add'> = {
  entries: [
    {
      title: 'Add to a number',
      icon: Diff,
      tone: 'value',
      group: 'Values',
      hint: 'Add an amount to it',
      searchWords: 'plus minus sum subtract increment',
      firstName: 'add',
      blank: { block: 'add', number: EMPTY, amount: 1 },
    },
  ],
  run: playAdd,
  prompts: {},
  nodeName: () => undefined,
  resultName: (_form, id) => id.replace(/^add(?=\d*$)/u, 'sum'),
  sentence: ({ amount, number }, { partsOf }) =>
    saying('Add', partsOf(amount, 'amount'), words(' to '), ...partsOf(number, 'number')),
  effects: () => ({ hasFields: true }),
};
