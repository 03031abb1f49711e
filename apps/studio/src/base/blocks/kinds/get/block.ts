/** The block *Get a key*. */
import { Upload } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import { keyWordOf, nameAfterKey } from '../../node-names.ts';
import { words } from '../../parts.ts';
import { strong, valuePieces } from '../../preview-pieces.ts';
import { readable } from '../../preview.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playGet } from './run.ts';

export const getBlock: Block<'get'> = {
  entries: [
    {
      title: 'Get a key',
      icon: Upload,
      tone: 'key',
      group: 'Keys and services',
      hint: 'Read a value from the store',
      searchWords: 'read load',
      firstName: 'get',
      blank: { block: 'get', key: EMPTY },
    },
  ],
  run: playGet,
  prompts: { key: 'Say which key to get.' },
  nodeName: ({ key }) => nameAfterKey('get', key),
  resultName: ({ key }) => keyWordOf(key),
  sentence: ({ key }, { partsOf }) => saying('Get', partsOf(key, 'key', true)),
  previewLine(_form, { operation, room }) {
    if (operation?.kind !== 'get') return undefined;
    const key = readable(operation.key);
    return operation.value === undefined
      ? [strong(key), words(' has no value')]
      : [strong(key), words(' is '), ...valuePieces(operation.value, room - key.length - 3)];
  },
  effects: ({ key }) => ({ reads: key, hasFields: true }),
};
