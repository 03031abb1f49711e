/** The block *Put a key*. */
import { Download } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import type { Output } from '../../../document/outputs.ts';
import { ttlText } from '../../../text/format-amount.ts';
import { nameAfterKey } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { strong, valuePieces } from '../../preview-pieces.ts';
import { isUnknown, memberAt, readable } from '../../preview.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playPut } from './run.ts';

const NEW: Output = { when: 'result.isNew' };
const EXISTS: Output = { when: '!result.isNew' };

const PUT = {
  title: 'Put a key',
  icon: Download,
  tone: 'key',
  group: 'Keys and services',
  hint: 'Write a value to the store',
  searchWords: 'write set save store',
  firstName: 'put',
  blank: { block: 'put', key: EMPTY, value: EMPTY },
} as const;

/** The expiry with which the setting begins. */
export const FIRST_TTL_MS = 10 * 60_000;

export const putBlock: Block<'put'> = {
  entries: [
    PUT,
    {
      ...PUT,
      id: 'only-if-new',
      isSetting: true,
      title: 'Only if new',
      hint: 'A Put that exactly one run wins',
      searchWords: 'dedupe deduplicate duplicate once unique claim lock idempotent exists absent',
      blank: { ...PUT.blank, onlyIfNew: true },
    },
    {
      ...PUT,
      id: 'expires-after',
      isSetting: true,
      title: 'Expires after',
      hint: 'A Put whose value is deleted later',
      searchWords: 'ttl expiry cache temporary',
      blank: { ...PUT.blank, ttlMs: FIRST_TTL_MS },
    },
  ],
  run: playPut,
  prompts: { key: 'Say which key to put.', value: 'Say what to put.' },
  nodeName: ({ key }) => nameAfterKey('put', key),
  refusalInForEach: ({ onlyIfNew }) =>
    onlyIfNew && 'Only if new cannot be used in a For each. Choose Only new items in its panel.',
  sentence: ({ key, value, onlyIfNew, ttlMs }, { partsOf }) =>
    saying(
      'Put',
      partsOf(key, 'key', true),
      words(' = '),
      ...partsOf(value, 'value'),
      ...(onlyIfNew ? [words(' if new')] : []),
      ...(ttlMs === undefined ? [] : [words(`${onlyIfNew ? ',' : ''} for ${ttlText(ttlMs)}`)]),
    ),
  previewLine({ value }, { operation, room }) {
    if (operation?.kind === 'get')
      return [
        strong(readable(operation.key)),
        words(isUnknown(operation.value) ? ' may exist' : ' exists'),
      ];
    if (operation?.kind !== 'put') return undefined;
    const key = readable(operation.key);
    return [
      strong(key),
      code(' = '),
      ...valuePieces(operation.value, room - key.length - 3, value),
    ];
  },
  resultText({ onlyIfNew }, result) {
    if (onlyIfNew !== true) return undefined;
    return memberAt(result, ['isNew']) === true
      ? 'New, so it put the value'
      : 'Exists, so it put nothing';
  },
  settings: ({ onlyIfNew, ttlMs }) => ({
    ...(onlyIfNew && { 'Only if new': 'yes' }),
    ...(ttlMs !== undefined && { 'Expires after': ttlText(ttlMs) }),
  }),
  outcomes: ({ onlyIfNew }) => onlyIfNew && [NEW, EXISTS],
  outcomeLabels: new Map([
    [NEW.when, 'New'],
    [EXISTS.when, 'Exists'],
  ]),
  effects: ({ key }) => ({ puts: key, needsCommit: true, hasFields: false }),
};
