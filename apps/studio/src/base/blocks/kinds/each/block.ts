/** The block *For each*. */
import { Copy } from 'lucide-react';
import { chipsOf, EMPTY, type FormValue, shapeOf } from '../../../document/form-values.ts';
import type { Output } from '../../../document/outputs.ts';
import { fieldName, nameAfter } from '../../node-names.ts';
import { words } from '../../parts.ts';
import { saying } from '../../wording.ts';
import { type Block, limitText, missingValue } from '../block.ts';
import { NEW_ITEMS_DEFAULT } from './only-new.ts';
import { playEach } from './run.ts';

const SOME_FAILED: Output = { when: 'result.failed > 0' };

const LOOK = { icon: Copy, tone: 'flow', group: 'Flow', firstName: 'each' } as const;
const BLANK = { block: 'each', list: EMPTY, match: 'all', conditions: [] } as const;
const FIELDS = ['items', 'results', 'count', 'failed', 'failures'];

/** Without a separator, the fields 1 and 23 give the same id as 12 and 3, and one item would never run. */
function hasAdjacentFields(by: FormValue): boolean {
  const shape = shapeOf(by);
  const parts = shape.kind === 'text' ? shape.parts.filter((part) => part !== '') : [];
  return parts.some(
    (part, at) => at > 0 && typeof part !== 'string' && typeof parts[at - 1] !== 'string',
  );
}

export const eachBlock: Block<'each'> = {
  entries: [
    {
      ...LOOK,
      title: 'For each',
      hint: 'Once per item of a list',
      searchWords: 'list loop map filter iterate repeat',
      blank: BLANK,
    },
    {
      ...LOOK,
      id: 'only-new-items',
      isSetting: true,
      title: 'Only new items',
      hint: 'For each, once for each id',
      searchWords: 'dedupe deduplicate duplicate unique unseen seen changed sync poll',
      blank: { ...BLANK, onlyNew: { atMost: NEW_ITEMS_DEFAULT, prefix: '' }, by: EMPTY },
    },
  ],
  run: playEach,
  prompts: { list: 'Say which list to go through.', by: 'Say which field identifies an item.' },
  refusalInForEach: () => 'For a list in a list, put a sub-DAG into the box.',
  nodeName: ({ list }) => nameAfter('each', fieldName(list)),
  sentence(form, { conditionsOf, partsOf }) {
    const filter = form.conditions.length === 0 ? [] : [words(' where '), ...conditionsOf(form)];
    const list = partsOf(form.list, 'list');
    if (form.onlyNew === undefined) return saying('For each', [words('of '), ...list], ...filter);
    const by = [words(' by '), ...partsOf(form.by, 'field', true)];
    return saying('For each', [words('new one of '), ...list], ...by, ...filter);
  },
  outcomes: (_form, { continueOnError }) => (continueOnError === true ? [{}, SOME_FAILED] : [{}]),
  outcomeLabels: new Map([[SOME_FAILED.when, 'Some failed']]),
  settings: ({ keyBy, onlyNew }) => ({
    ...(keyBy !== undefined && { 'Told apart by': keyBy }),
    ...(onlyNew && {
      'Only new items': `under ${onlyNew.prefix}`,
      'At most': limitText(onlyNew, 'new item'),
    }),
  }),
  effects: ({ onlyNew }) => ({
    hasFields: true,
    draftRisk: onlyNew && 'remembers its items, so later runs skip them',
    fields: onlyNew?.thenStop ? [...FIELDS, 'hasMore'] : FIELDS,
  }),
  check({ onlyNew, by = '' }) {
    if (onlyNew !== undefined && hasAdjacentFields(by))
      return [
        {
          severity: 'error',
          kind: 'joined-fields',
          row: 'by',
          headline: [
            'Two fields of By run together, so different items could get the same id.',
            'Type a separator such as `:` between them.',
          ],
        },
      ];
    const hasId = shapeOf(by).kind === 'empty' || chipsOf(by).some((chip) => '$item' in chip);
    // All items would have one id, and only the first would ever run.
    return onlyNew === undefined || hasId
      ? []
      : [missingValue('by', 'Put a field of the item into By.')];
  },
};
