/** The block *If*. */
import { ownMemberOf } from '@stormglass/core';
import { Split } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import type { Conditions } from '../../../document/forms.ts';
import type { Output } from '../../../document/outputs.ts';
import { fieldName, nameAfter } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { strong, briefValue } from '../../preview-pieces.ts';
import type { CardPreview } from '../../preview.ts';
import { saying } from '../../wording.ts';
import { type Block, missingValue } from '../block.ts';
import { playIf } from './run.ts';

export const YES: Output = { when: 'result.ok' };
/** Unlike `else`, it means the same while Yes has no line. */
export const NO: Output = { when: '!result.ok' };

const OPERATOR_SYMBOLS: Readonly<Partial<Record<string, string>>> = { '>=': '≥', '<=': '≤' };

function conditionPieces(
  { match, conditions }: Conditions,
  { conditions: tested = [] }: CardPreview,
) {
  return conditions.flatMap(({ test, right }, at) => [
    ...(at === 0 ? [] : [words(match === 'all' ? ' and ' : ' or ')]),
    ...(tested[at]?.holds === undefined ? [] : [words(tested[at].holds ? '✓ ' : '✗ ')]),
    // "nothing is empty" would read as the opposite.
    ...(right === undefined && tested[at] !== undefined && (tested[at].left ?? null) === null
      ? [words('it has no value')]
      : [
          strong(tested[at] === undefined ? '?' : briefValue(tested[at].left ?? undefined)),
          words(` ${OPERATOR_SYMBOLS[test] ?? test} `),
        ]),
    ...(right === undefined
      ? []
      : [code(tested[at] === undefined ? '?' : briefValue(tested[at].right))]),
  ]);
}

export const ifBlock: Block<'if'> = {
  entries: [
    {
      title: 'If',
      icon: Split,
      tone: 'flow',
      group: 'Flow',
      hint: 'Continue by Yes or No',
      searchWords: 'condition branch when else switch case compare check',
      firstName: 'if',
      blank: { block: 'if', match: 'all', conditions: [{ left: EMPTY, test: 'is', right: EMPTY }] },
    },
  ],
  run: playIf,
  prompts: {},
  nodeName: ({ conditions }) => nameAfter('if', fieldName(conditions[0]?.left)),
  sentence: (form, { conditionsOf, partsOf }) => ({
    parts: saying('If', conditionsOf(form)).parts,
    brief: saying('If', partsOf(form.conditions[0]?.left, 'field')).brief,
  }),
  previewLine: (form, preview) => [
    ...conditionPieces(form, preview),
    ...(preview.isInBox ? [words(' · else the item ends')] : []),
  ],
  outcomes: (_form, _node, drawn) => [YES, drawn.find(({ when }) => when === 'else') ?? NO],
  outcomeLabels: new Map([
    [YES.when, 'Yes'],
    [NO.when, 'No'],
    ['else', 'No'],
  ]),
  resultText: (_form, result) => (ownMemberOf(result, 'ok') === true ? 'Yes' : 'No'),
  effects: () => ({ hasFields: false }),
  check: ({ conditions }) =>
    conditions.length === 0 ? [missingValue('conditions', 'Add a condition.')] : [],
};
