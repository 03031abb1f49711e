/** The block *Put a key*. */
import { Download } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import { nameAfterKey } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { strong, valuePieces } from '../../preview-pieces.ts';
import { readable } from '../../preview.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playPut } from './run.ts';

export const putBlock: Block<'put'> = {
  entries: [
    {
      title: 'Put a key',
      icon: Download,
      tone: 'key',
      group: 'Keys and services',
      hint: 'Write a value to the store',
      searchWords: 'write set save',
      firstName: 'put',
      blank: { block: 'put', key: EMPTY, value: EMPTY },
    },
  ],
  run: playPut,
  prompts: { key: 'Say which key to put.', value: 'Say what to put.' },
  nodeName: ({ key }) => nameAfterKey('put', key),
  sentence: ({ key, value }, { partsOf }) =>
    saying('Put', partsOf(key, 'key', true), words(' = '), ...partsOf(value, 'value')),
  previewLine({ value }, { operation, room }) {
    if (operation?.kind !== 'put') return undefined;
    const key = readable(operation.key);
    return [
      strong(key),
      code(' = '),
      ...valuePieces(operation.value, room - key.length - 3, value),
    ];
  },
  effects: ({ key }) => ({ writes: key, needsCommit: true, hasFields: false }),
  panel: async () => (await import('./Panel.tsx')).PutPanel,
};
