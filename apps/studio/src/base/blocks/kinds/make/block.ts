/** The block *Make a value*. */
import { Braces } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import { nameAfter } from '../../node-names.ts';
import { code } from '../../parts.ts';
import { resultPieces } from '../../preview-pieces.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playMake } from './run.ts';

export const makeBlock: Block<'make'> = {
  entries: [
    {
      title: 'Make a value',
      icon: Braces,
      tone: 'value',
      group: 'Values',
      hint: 'Build it from fields',
      searchWords: 'object text variable template format transform',
      firstName: 'make',
      blank: { block: 'make', name: 'value', value: EMPTY },
    },
    {
      icon: Braces,
      tone: 'value',
      group: 'Values',
      firstName: 'make',
      id: 'sum',
      isSetting: true,
      title: 'Sum, smallest or largest',
      hint: 'A click on the chip of a list chooses which',
      searchWords: 'total minimum aggregate',
      blank: { block: 'make', name: 'sum', value: EMPTY },
    },
  ],
  run: playMake,
  prompts: { value: 'Say what the value is.' },
  nodeName: ({ name }) => nameAfter('make', name),
  resultName: ({ name }) => name || undefined,
  sentence: ({ name, value }, { summaryOf }) =>
    saying('Make', [code(name)], ...summaryOf(value, ' of')),
  previewLine: ({ value }, { result, room }) => resultPieces(result, room, value),
  effects: () => ({ hasFields: true }),
};
