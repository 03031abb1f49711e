/** The open DAG's level, which is part of its draft, and the triggers that are exceptions to it. */
import type { ConsistencyLevel, DagName } from '@stormglass/core';
import { Link } from 'wouter';
import { setLevel } from '../../document/document-store.ts';
import { countText } from '../../text/format-amount.ts';
import { useLevelExceptions } from './level-exceptions.ts';
import { LevelPicker } from './LevelPicker.tsx';
import styles from './LevelPicker.module.css';

interface DagLevelProps {
  readonly dag: DagName;
  readonly level: ConsistencyLevel;
}

export function DagLevel({ dag, level }: DagLevelProps) {
  const exceptions = useLevelExceptions(dag, level);
  return (
    <div className={styles['ofDag']} data-second-row>
      <LevelPicker value={level} isInBar onChange={setLevel} />
      {exceptions[0] !== undefined && (
        <Link
          href={exceptions[0].href}
          className={styles['exceptions'] ?? ''}
          title={exceptions.map(({ text }) => text).join(' ')}
          data-testid="level-exceptions"
        >
          {countText(exceptions.length, 'exception')}
        </Link>
      )}
    </div>
  );
}
