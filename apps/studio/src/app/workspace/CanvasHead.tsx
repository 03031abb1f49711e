/** The top of the canvas: the way back to a hidden library, the run's headline, and a warning of mocks. */
import { PanelLeftOpen, PanelRightOpen, X } from 'lucide-react';
import type { ListedRun } from '../../base/address/addresses.ts';
import { blockOf } from '../../base/document/block-functions.ts';
import { changeForm } from '../../base/document/run-form-store.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { commands } from '../../base/ui/commands.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { useInput } from '../../base/run/form/use-input.ts';
import { openTab } from '../../base/document/inspector-tab-store.ts';
import styles from './CanvasHead.module.css';

const useHeadline = deferredModule(() => import('./RunHeadline.tsx'));
const useMarks = deferredModule(() => import('../../author/paths/MarkHeadline.tsx'));
const UpdateBlocks = lazyComponent(
  async () => (await import('../../author/library/UpdateBlocks.tsx')).UpdateBlocks,
);

interface CanvasHeadProps {
  /** Absent while the library is open. */
  readonly onShowLibrary: (() => void) | undefined;
  readonly otherRun: ListedRun | undefined;
  /** The selected node, while the inspector is closed. */
  readonly unshown: string | undefined;
}

export function CanvasHead({ onShowLibrary, otherRun, unshown }: CanvasHeadProps) {
  const headline = useHeadline();
  const marks = useMarks();
  const { dag, mocked } = useInput();
  return (
    <div className={styles['head']}>
      {onShowLibrary && (
        <span className={styles['tool']}>
          <IconButton
            label="Show the library"
            shortcut={commands['toggle-library'].keys[0]}
            data-testid="show-library"
            onPress={onShowLibrary}
          >
            <PanelLeftOpen size={16} aria-hidden />
          </IconButton>
        </span>
      )}
      {headline && <headline.RunHeadline otherRun={otherRun} />}
      {marks && <marks.MarkHeadline hasOtherRun={otherRun !== undefined} />}
      <p className={styles['idle']}>
        <strong>
          {dag.nodes.length === 0 ? 'A new DAG.' : `${countText(dag.nodes.length, 'node')}.`}
        </strong>{' '}
        {dag.nodes.length === 0
          ? 'Take its first node from the library.'
          : 'Press Run to see what happens.'}
      </p>
      <Suspense>{dag.nodes.some(blockOf) && <UpdateBlocks />}</Suspense>
      {mocked.length > 0 && (
        <Button
          data-mocks
          aria-label={`${countText(mocked.length, 'mock')}. Remove the mocks of ${mocked.join(', ')}`}
          onPress={() => changeForm(dag.name, { mocks: new Map() })}
        >
          {countText(mocked.length, 'mock')}
          <X size={14} aria-hidden />
        </Button>
      )}
      {unshown !== undefined && (
        <span className={styles['tool']} data-last>
          <IconButton
            label={`Options and code of ${unshown}`}
            shortcut={commands['toggle-inspector'].keys[0]}
            data-testid="show-inspector"
            onPress={() => openTab('options')}
          >
            <PanelRightOpen size={16} aria-hidden />
          </IconButton>
        </span>
      )}
    </div>
  );
}
