/** The block *Delete a key*. */
import { Trash2 } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import { nameAfterKey } from '../../node-names.ts';
import { words } from '../../parts.ts';
import { strong, valuePieces } from '../../preview-pieces.ts';
import { readable } from '../../preview.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playDelete } from './run.ts';

export const deleteBlock: Block<'delete'> = {
  entries: [
    {
      title: 'Delete a key',
      icon: Trash2,
      tone: 'key',
      group: 'Keys and services',
      hint: 'Remove a key from the store',
      searchWords: 'remove clear forget reset erase',
      firstName: 'delete',
      blank: { block: 'delete', key: EMPTY },
    },
  ],
  run: playDelete,
  prompts: { key: 'Say which key to delete.' },
  nodeName: ({ key }) => nameAfterKey('delete', key),
  sentence: ({ key }, { partsOf }) => saying('Delete', partsOf(key, 'key', true)),
  previewLine(_form, { operation, room }) {
    if (operation?.kind !== 'delete') return undefined;
    const key = readable(operation.key);
    return operation.stored === undefined
      ? [strong(key), words(' has no value')]
      : [strong(key), words(' holds '), ...valuePieces(operation.stored, room - key.length - 7)];
  },
  effects: ({ key }) => ({
    deletes: key,
    draftRisk: 'deletes keys',
    needsCommit: true,
    hasFields: false,
  }),
};
