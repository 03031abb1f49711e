/** A key as a cache or the store holds it: its value, its version, and the number of its siblings. */
import type { ReactNode } from 'react';
import { Mark } from '../ui/Mark.tsx';
import { FittedVector, type FittedVectorProps } from './FittedVector.tsx';
import styles from './Copy.module.css';

export interface CopyVersion extends FittedVectorProps {
  /** If there are several, the version is the join of theirs. */
  readonly siblings?: number | undefined;
}

interface CopyProps {
  readonly label: ReactNode;
  readonly value: ReactNode;
  readonly version: CopyVersion | undefined;
  /** Stands at the end of the last line. */
  readonly note?: ReactNode;
}

export function Siblings({ count = 0, isShort = false }) {
  return (
    count > 1 && (
      <span className={styles['siblings']}>
        <Mark kind="siblings" size={13} />{' '}
        <span data-sibling-count>
          {count} siblings{!isShort && ', joined'}
        </span>
      </span>
    )
  );
}

export function Copy({ label, value, version, note }: CopyProps) {
  const { siblings = 0, shares, isInline = false } = version ?? {};
  return (
    <div className={styles['copy']} data-inline={isInline || undefined} data-vector-room>
      <div className={styles['lead']}>
        {label} {shares === undefined && value}
      </div>{' '}
      {version && <FittedVector {...version} />} {isInline && <Siblings count={siblings} isShort />}
      {!isInline && (siblings > 1 || Boolean(note)) && (
        <div className={styles['foot']}>
          <span>
            <Siblings count={siblings} />
          </span>{' '}
          <span>{note}</span>
        </div>
      )}
    </div>
  );
}
