/** The warnings of publishing. Those about the open DAG's lines are its marks, in the words of the canvas. */
import type { DagWarning } from '@stormglass/contract';
import { intentName } from '@stormglass/core';
import { performGesture, useOpenDocument } from '../../base/document/document-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { usePreview } from '../example/example-store.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { useRollbacks } from '../triggers/use-rollbacks.ts';
import { headlineOf } from '../paths/mark.ts';
import { withCode } from '../paths/Words.tsx';
import { isOpenWarning, type Problem } from '../problems/find-problems.ts';
import { showProblem } from '../problems/show-problem.ts';
import { useProblems } from '../problems/use-problems.ts';
import { WarningButtons } from '../problems/WarningButtons.tsx';
import type { Fix } from '../drawing/finding.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import styles from '../paths/Words.module.css';
import dialogStyles from './PublishDialog.module.css';

interface DagWarningsProps {
  /** The server's. */
  readonly warnings: readonly DagWarning[] | undefined;
  readonly changes: readonly { readonly kind: string; readonly name: string }[];
  /** Closes the dialog, so that the canvas can show a mark. */
  readonly onLeave: () => void;
  /** Makes the dialog ask again, about the changed draft. */
  readonly onEdited: () => void;
}

export function DagWarnings({ warnings = [], changes, onLeave, onEdited }: DagWarningsProps) {
  const open = useOpenDocument(({ name }) => name);
  const isPublished = changes.some(({ kind, name }) => kind === 'dag' && name === open);
  const all = useProblems().filter((problem) => isPublished && isOpenWarning(problem));
  const marks = all.flatMap(({ mark }) => mark ?? []);
  const first = all.find(({ mark }) => mark !== undefined);
  const sketch = useSketch();
  const example = exampleWordsOf(sketch, usePreview(), useRollbacks());
  const failing = isPublished ? example.failing : undefined;
  // The dialog has its own notice of fixed idempotency keys, which also covers older blocks.
  const ofCards = all.filter(({ mark, kind }) => mark === undefined && kind !== 'fixed-key');
  function apply(warning: Problem, fix: Fix) {
    const commands = fix.blocks === undefined ? fix.edit(sketch, (block) => block) : '';
    // The panel can load the functions that a fix needs, and can say why one is refused.
    if (typeof commands === 'string') return show(warning);
    performGesture(fix.label, ...commands);
    onEdited();
  }
  function show(problem: Problem) {
    onLeave();
    // The dialog must have given the focus back before the card takes it.
    requestAnimationFrame(() => requestAnimationFrame(() => showProblem(problem)));
  }
  return (
    <>
      {failing !== undefined && (
        <Notice tone="warning" data-testid="failing-example">
          <strong>{withCode(example.lead)}</strong> {withCode(example.rest)}
        </Notice>
      )}
      {first && (
        <Notice
          tone="warning"
          data-testid="open-marks"
          actions={
            <Button size="small" onPress={() => show(first)}>
              Fix…
            </Button>
          }
        >
          <ul className={styles['marks']} aria-label="Open marks">
            {marks.map((mark) => (
              <li key={intentName(mark)}>
                <strong>{withCode(headlineOf(mark))}</strong> {withCode(mark.title)}.
              </li>
            ))}
          </ul>
        </Notice>
      )}
      {ofCards.map((warning) => (
        <Notice key={`${warning.card} ${warning.kind}`} tone="warning" data-testid={warning.kind}>
          <strong>
            {warning.card}: {withCode(warning.headline[0])}
          </strong>{' '}
          {withCode(warning.headline[1])}
          <div className={dialogStyles['fixes']}>
            <WarningButtons
              warning={warning}
              onFix={(fix) => apply(warning, fix)}
              onToggled={onEdited}
            />
          </div>
        </Notice>
      ))}
      {warnings.length > 0 && (
        <WarningList title="A DAG may not run as drawn" warnings={warnings} />
      )}
    </>
  );
}
