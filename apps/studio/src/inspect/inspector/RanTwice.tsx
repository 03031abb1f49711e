/** Shows what a merge block did in two overlapping runs, instead of its part in a single run. */
import { Hint, PreviewFoot } from '../../author/panel-parts/parts.tsx';
import { MergeRows } from '../../base/dag-picture/MergeRows.tsx';
import type { MergedRuns } from '../../base/dag-picture/merged-runs.ts';
import styles from './Inspector.module.css';

export function RanTwice({ merged }: { readonly merged: MergedRuns }) {
  const { isConcurrent, key, joined } = merged;
  return (
    <div className={styles['ran']} data-alone={false} data-testid="it-ran">
      <PreviewFoot
        title="It ran twice"
        note={isConcurrent ? 'at the same time' : 'one after the other'}
      >
        <MergeRows merged={merged} place="panel" />
        <Hint>
          {isConcurrent && 'Neither run saw what the other merged. '}The store has joined both in{' '}
          <code>{key}</code>
          {joined.shares !== undefined && `, which is now ${joined.preview}`}.
        </Hint>
      </PreviewFoot>
    </div>
  );
}
