/** Everything recorded about one read or write: what came back, why, and the version in full. */
import { type Conflict, explainRead } from '@stormglass/contract';
import { useRunConflicts } from '../../backend/run-conflicts.ts';
import type { Access } from './access-chips.ts';
import { AccessColumns } from './AccessColumns.tsx';
import { AccessPreview } from './AccessPreview.tsx';
import { bytesText, countText, durationText } from '../../text/format-amount.ts';
import { Mark } from './Mark.tsx';
import {
  markOfRead,
  markOfWrite,
  operationWord,
  outcomeWord,
  sourceWords,
} from './read-outcome.ts';
import styles from './AccessChip.module.css';

const conflictWords = {
  stale: 'Stale: the store already had a newer version.',
  siblings: 'Siblings: concurrent writes, and the key keeps each.',
  lost: 'Lost: a concurrent write with a later timestamp replaced it.',
} as const;

interface AccessDetailProps {
  readonly access: Access;
  readonly conflict: Conflict['kind'] | undefined;
  readonly isUncommitted: boolean;
}

export function AccessDetail({ access, conflict, isUncommitted }: AccessDetailProps) {
  const timeline = useRunConflicts((state) => state.timeline);
  const isRead = access.kind === 'cache.read';
  return (
    <div className={styles['detail']}>
      <p className={styles['title']}>
        <Mark kind={isRead ? markOfRead(access) : markOfWrite(access, isUncommitted)} />
        <span className={styles['fullKey']}>{access.key}</span>
        <span className={styles['rule']}>{isRead ? access.rule : access.operation}</span>
      </p>
      <AccessPreview access={access} isCompact />
      {isRead ? (
        <>
          <p>
            {outcomeWord(access)} {sourceWords(access)} · {durationText(access.durationUs)} ·{' '}
            {bytesText(access.bytes)}
            {access.siblings > 1 && ` · ${countText(access.siblings, 'concurrent value')}`}
          </p>
          <p className={styles['because']}>{explainRead(access)}</p>
        </>
      ) : (
        <p>
          {operationWord[access.operation]} by {access.executor ?? access.worker} ·{' '}
          {bytesText(access.bytes)}
          {dependencyText(access)}
          {isUncommitted && ' · not committed: a failure, or a dry run'}
        </p>
      )}
      {conflict !== undefined && (
        <p className={styles['title']}>
          <Mark kind={conflict} /> {conflictWords[conflict]}
        </p>
      )}
      <AccessColumns access={access} timeline={timeline} />
    </div>
  );
}

function dependencyText(write: Extract<Access, { kind: 'cache.write' }>): string {
  const count = write.dependencyCount ?? Object.keys(write.dependencies).length;
  return count === 0 ? '' : ` · depends on ${countText(count, 'key')}`;
}
