/** The warnings of publishing. Those about the open DAG's lines are its marks, in the words of the canvas. */
import type { DagWarning } from '@stormglass/contract';
import { intentName } from '@stormglass/core';
import { performGesture, useOpenDocument } from '../../base/document/document-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { racingPutOf } from '../drawing/lost-updates.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { openMark } from './mark-store.ts';
import { headlineOf, type Mark } from './mark.ts';
import { usePaths } from './use-paths.ts';
import { withCode } from './Words.tsx';
import styles from './Words.module.css';

interface DagWarningsProps {
  /** The server's. */
  readonly warnings: readonly DagWarning[] | undefined;
  readonly changes: readonly { readonly kind: string; readonly name: string }[];
  /** Closes the dialog, so that the canvas can show a mark. */
  readonly onLeave: () => void;
  /** Makes the dialog ask anew, about the changed draft. */
  readonly onEdited: () => void;
}

export function DagWarnings({ warnings = [], changes, onLeave, onEdited }: DagWarningsProps) {
  const open = useOpenDocument(({ name }) => name);
  const isPublished = changes.some(({ kind, name }) => kind === 'dag' && name === open);
  const { marks } = usePaths();
  const others = warnings.filter(({ dag, isOfEdges }) => dag !== open || isOfEdges !== true);
  const [first] = isPublished ? marks : [];
  const racing = racingPutOf(useSketch());
  function serialize() {
    performGesture('Change the level', { type: 'configure', consistency: 'serializable' });
    onEdited();
  }
  function show(mark: Mark) {
    onLeave();
    // The dialog must have given the focus back before the card takes it.
    requestAnimationFrame(() => requestAnimationFrame(() => openMark(mark)));
  }
  return (
    <>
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
      {isPublished && racing !== undefined && (
        <Notice
          tone="warning"
          data-testid="lost-update"
          actions={
            <Button size="small" onPress={serialize}>
              Use Serializable
            </Button>
          }
        >
          <strong>Two runs at once can lose an update.</strong> Both may read the key before{' '}
          {racing.id} has put it.
        </Notice>
      )}
      {others.length > 0 && <WarningList title="A DAG may not run as drawn" warnings={others} />}
    </>
  );
}
