/** The one question before an action on many runs. It names those that it takes, and why it leaves others. */
import type { RunGroup } from '@stormglass/contract';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { countText } from '../../base/text/format-amount.ts';
import { runLabelOf } from '../../base/text/run-label.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { type Action, answersOf, type Row, whyLeftOut } from './to-do-rows.ts';
import { answerText, causeText } from './to-do-texts.ts';
import page from '../../base/page/Page.module.css';

export interface Question {
  readonly action: Action;
  /** Those that were chosen when the button was pressed. */
  readonly rows: readonly Row[];
}

const NAMED_MAX = 25;

function namesOf(rows: readonly Row[]): string {
  const names = rows
    .slice(0, NAMED_MAX)
    .map(({ run, wait }) => runLabelOf(run, wait?.question).text);
  return names.join(', ') + (rows.length > NAMED_MAX ? ` and ${rows.length - NAMED_MAX} more` : '');
}

function wordsOf(action: Action, rows: readonly Row[]): readonly [verb: string, effect: string] {
  if (action.type === 'answer') {
    const answer = answersOf(rows).find(({ label }) => label === action.label);
    return [`${action.label} to`, `${answer ? answerText(answer) : ''} An answer is final.`];
  }
  return action.type === 'retry'
    ? ['Retry', 'Each continues from its last checkpoint, with the code that is published now.']
    : ['Dismiss', 'They leave this list, and what they committed stays. You can undo this.'];
}

interface ConfirmManyProps {
  readonly group: RunGroup;
  readonly question: Question;
  readonly onConfirm: (taken: readonly Row[]) => void;
  readonly onClose: () => void;
}

export function ConfirmMany({ group, question, onConfirm, onClose }: ConfirmManyProps) {
  const { action, rows } = question;
  const byReason = Map.groupBy(rows, (row) => whyLeftOut(row, action));
  const taken = byReason.get(undefined) ?? [];
  byReason.delete(undefined);
  const [verb, effect] = wordsOf(action, taken);
  const isRuns = new Set(taken.map(({ run }) => run.invocation)).size === taken.length;
  const label = `${verb} ${countText(taken.length, isRuns ? 'run' : 'wait')}`;
  const confirm = () => {
    onClose();
    onConfirm(taken);
  };
  return (
    <Dialog
      title={`${label}?`}
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button slot="close">Cancel</Button>
          <Button variant="primary" isDisabled={taken.length === 0} onPress={confirm}>
            {label}
          </Button>
        </>
      }
    >
      <div className={page['stack']} style={{ overflowWrap: 'anywhere' }}>
        <strong>
          <Drawn>{causeText(group)}</Drawn>
        </strong>
        <p className={page['quiet']}>{namesOf(taken)}</p>
        <p>
          <Drawn>{effect}</Drawn>
        </p>
        {Array.from(byReason, ([reason, left]) => (
          <Notice key={reason} tone="warning">
            Left out: {namesOf(left)}. <Drawn>{reason ?? ''}</Drawn>
          </Notice>
        ))}
      </div>
    </Dialog>
  );
}
