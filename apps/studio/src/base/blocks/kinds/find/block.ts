/** The block *Find keys*. */
import { ownMemberOf } from '@stormglass/core';
import { TextSearch } from 'lucide-react';
import { EMPTY, type FormValue, shapeOf } from '../../../document/form-values.ts';
import { countText } from '../../../text/format-amount.ts';
import { nameAfterKey } from '../../node-names.ts';
import { words } from '../../parts.ts';
import { strong } from '../../preview-pieces.ts';
import { saying } from '../../wording.ts';
import { type Block, limitText } from '../block.ts';
import { playFind } from './run.ts';

export const KEYS_BY_DEFAULT = 1_000;

/** Without a typed end, `cart:`‹user› would find the cart of `anna` for the user `ann`. */
function endsInField(prefix: FormValue): boolean {
  const shape = shapeOf(prefix);
  if (shape.kind !== 'text') return shape.kind === 'chip';
  return typeof shape.parts.findLast((part) => part !== '') !== 'string';
}

export const findBlock: Block<'find'> = {
  entries: [
    {
      title: 'Find keys',
      icon: TextSearch,
      tone: 'key',
      group: 'Keys and services',
      hint: 'Read all keys with a prefix',
      searchWords: 'query search scan prefix rows table all',
      firstName: 'find',
      blank: { block: 'find', prefix: EMPTY, limit: { atMost: KEYS_BY_DEFAULT } },
    },
  ],
  run: playFind,
  prompts: { prefix: 'Say what the keys begin with.' },
  refusalInForEach: () => 'Find the keys before the For each, and go through its rows.',
  nodeName: ({ prefix }) => nameAfterKey('find', prefix),
  sentence: ({ prefix }, { partsOf }) =>
    saying('Find', [words('keys under '), ...partsOf(prefix, 'prefix', true)]),
  previewLine(_form, { result }) {
    const rows = ownMemberOf(result, 'rows');
    if (!Array.isArray(rows)) return undefined;
    const more = ownMemberOf(result, 'hasMore') === true ? [words(', and stops there')] : [];
    return [words('finds '), strong(countText(rows.length, 'key')), ...more];
  },
  resultText(_form, result) {
    const rows = ownMemberOf(result, 'rows');
    if (!Array.isArray(rows)) return 'found keys';
    const verb = ownMemberOf(result, 'hasMore') === true ? 'stopped at' : 'found';
    return `${verb} ${countText(rows.length, 'key')}`;
  },
  settings: ({ limit }) => ({ 'At most': limitText(limit, 'key') }),
  effects: () => ({ hasFields: true, fields: ['rows', 'hasMore'] }),
  check: ({ prefix }) =>
    endsInField(prefix)
      ? [
          {
            severity: 'error',
            kind: 'open-prefix',
            row: 'prefix',
            headline: [
              'The prefix ends in a field, so it would also find longer names.',
              'Type a separator such as `:` after the field.',
            ],
          },
        ]
      : [],
};
