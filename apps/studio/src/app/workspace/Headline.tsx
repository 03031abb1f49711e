/** The line above the canvas: what the example will do, or what the shown run did, and what needs fixing. */
import { PanelLeftOpen, X } from 'lucide-react';
import type { ListedRun } from '../../base/address/addresses.ts';
import { isBlockNode } from '../../base/document/block-functions.ts';
import { changeForm } from '../../base/document/run-form-store.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { commands } from '../../base/ui/commands.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { useInput } from '../../base/run/form/use-input.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useRunUntilEdit } from './use-run-until-edit.ts';
import styles from './Headline.module.css';

const useHeadline = deferredModule(() => import('./RunHeadline.tsx'));
const useExample = deferredModule(() => import('../../author/example/ExampleHeadline.tsx'));
const useMarks = deferredModule(() => import('../../author/problems/MarkHeadline.tsx'));
const UpdateBlocks = lazyComponent(
  async () => (await import('../../author/library/UpdateBlocks.tsx')).UpdateBlocks,
);

interface HeadlineProps {
  /** Absent while the library is open. */
  readonly onShowLibrary: (() => void) | undefined;
  readonly otherRun: ListedRun | undefined;
}

export function Headline({ onShowLibrary, otherRun }: HeadlineProps) {
  const headline = useHeadline();
  const marks = useMarks();
  const example = useExample();
  const left = useRunUntilEdit();
  const hasRun = useRun(({ invocation }) => invocation !== undefined) || otherRun !== undefined;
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
      {!hasRun && <div className={styles['example']}>{example && <example.ExampleHeadline />}</div>}
      {marks && <marks.MarkHeadline hasOtherRun={otherRun !== undefined} />}
      {headline && !hasRun && left && <headline.RetryWithDraft key={left.invocation} run={left} />}
      <Suspense>{dag.nodes.some(isBlockNode) && <UpdateBlocks />}</Suspense>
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
    </div>
  );
}
