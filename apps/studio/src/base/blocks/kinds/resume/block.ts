/** The block *Resume a run*. */
import { ownMemberOf } from '@stormglass/core';
import { StepForward } from 'lucide-react';
import { EMPTY, type FormValue } from '../../../document/form-values.ts';
import { nameAfter } from '../../node-names.ts';
import { code, type Part, words } from '../../parts.ts';
import { strong, briefValue, valuePieces } from '../../preview-pieces.ts';
import { type FormWords, saying } from '../../wording.ts';
import { type Block, missingValue } from '../block.ts';
import { playResume } from './run.ts';

function answerParts(answer: FormValue, { partsOf }: FormWords): Part[] {
  const [ok, choice] = ['ok', 'choice'].map((name) => ownMemberOf(answer, name));
  if (typeof ok === 'boolean') return [words(ok ? 'Yes' : 'No')];
  return typeof choice === 'string' ? [code(choice)] : partsOf(answer, 'answer');
}

export const resumeBlock: Block<'resume'> = {
  entries: [
    {
      title: 'Resume a run',
      icon: StepForward,
      tone: 'flow',
      group: 'Flow',
      hint: 'Answer the wait of another run',
      searchWords: 'continue',
      firstName: 'resume',
      blank: { block: 'resume', dag: '', name: EMPTY, wait: '', answer: { ok: true } },
    },
  ],
  run: playResume,
  prompts: { name: 'Say which run to resume.' },
  nodeName: ({ dag }) => nameAfter('resume', dag),
  sentence(form, formWords) {
    const dag: Part = form.dag === '' ? { kind: 'empty', text: 'which DAG?' } : code(form.dag);
    return saying(
      'Resume',
      [dag, words(' '), ...formWords.partsOf(form.name, 'run', true)],
      words(' with '),
      ...answerParts(form.answer, formWords),
    );
  },
  previewLine: (_form, { operation, room }) =>
    operation?.kind === 'resume'
      ? [
          strong(briefValue(operation.name)),
          words(' gets '),
          ...valuePieces(operation.answer, room - 16),
        ]
      : undefined,
  effects: () => ({ needsCommit: true, hasFields: false }),
  check: ({ dag, wait }) => [
    ...(dag === '' ? [missingValue('dag', 'Say whose run to resume.')] : []),
    ...(wait === '' ? [missingValue('wait', 'Say which wait to answer.')] : []),
  ],
};
