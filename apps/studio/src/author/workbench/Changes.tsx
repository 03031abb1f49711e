/** How many lines a draft has changed, and the way to compare it with the published code. */
import type { FunctionDetail } from '@stormglass/contract';
import { useState } from 'react';
import { stretchesOf, TextDiff } from '../../base/diff/TextDiff.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import styles from './Workbench.module.css';

export interface LineChanges {
  /** The numbers of the draft's new and changed lines. */
  readonly lines: readonly number[];
  readonly count: number;
}

export function lineChangesOf(published: string, draft: string): LineChanges {
  const all = stretchesOf(published, draft).flat();
  const lines = all.flatMap(({ change, after = 0 }) => (change === 'added' ? [after] : []));
  const removed = all.filter(({ change }) => change === 'removed').length;
  return { lines, count: Math.max(lines.length, removed) };
}

interface ChangesProps {
  readonly saved: FunctionDetail;
  readonly source: string;
  readonly count: number;
}

export function Changes({ saved, source, count }: ChangesProps) {
  const [isOpen, setOpen] = useState(false);
  if (saved.version === 0) return <span className={styles['badge']}>New, not published</span>;
  return (
    <>
      <span className={styles['badge']}>
        {count === 0 ? 'Changed' : `${countText(count, 'line')} changed`}
      </span>
      <Button size="small" onPress={() => setOpen(true)}>
        Compare with published
      </Button>
      <Dialog
        title={`${saved.name}: version ${saved.version} and your draft`}
        isWide
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        actions={<Button onPress={() => setOpen(false)}>Close</Button>}
      >
        <TextDiff before={saved.source} after={source} />
      </Dialog>
    </>
  );
}
