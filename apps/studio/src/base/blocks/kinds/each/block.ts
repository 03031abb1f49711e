/** The block *For each*. */
import { Copy } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import type { Output } from '../../../document/outputs.ts';
import { fieldName, nameAfter } from '../../node-names.ts';
import { words } from '../../parts.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playEach } from './run.ts';

const SOME_FAILED: Output = { when: 'result.failed > 0' };

export const eachBlock: Block<'each'> = {
  entries: [
    {
      title: 'For each',
      icon: Copy,
      tone: 'flow',
      group: 'Flow',
      hint: 'Once per item of a list',
      searchWords: 'list loop map filter iterate repeat',
      firstName: 'each',
      blank: { block: 'each', list: EMPTY, match: 'all', conditions: [] },
    },
  ],
  run: playEach,
  prompts: { list: 'Say which list to go through.' },
  refusalInForEach: () => 'For a list in a list, put a sub-DAG into the box.',
  nodeName: ({ list }) => nameAfter('each', fieldName(list)),
  sentence(form, { conditionsOf, partsOf }) {
    const filter = form.conditions.length === 0 ? [] : [words(' where '), ...conditionsOf(form)];
    return saying('For each', [words('of '), ...partsOf(form.list, 'list')], ...filter);
  },
  outcomes: (_form, { continueOnError }) => (continueOnError === true ? [{}, SOME_FAILED] : [{}]),
  outcomeLabels: new Map([[SOME_FAILED.when, 'Some failed']]),
  effects: () => ({ hasFields: true }),
  panel: async () => (await import('./Panel.tsx')).EachPanel,
};
