/** One kind of setting: what it is for, and a card with its rows. */
import type { Problem } from '@stormglass/contract';
import { type ReactNode, useId } from 'react';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import styles from './Settings.module.css';

interface SectionProps {
  readonly title: string;
  readonly purpose: ReactNode;
  readonly problem: Problem | undefined;
  /** `undefined` while they load. */
  readonly rows: readonly ReactNode[] | undefined;
  readonly empty: ReactNode;
  /** The way to add a row, or why the reader has none. */
  readonly footer: ReactNode;
}

export function Section({ title, purpose, problem, rows, empty, footer }: SectionProps) {
  const heading = useId();
  return (
    <section className={styles['section']} aria-labelledby={heading}>
      <div>
        <h2 id={heading} className={styles['heading']}>
          {title}
        </h2>
        <p className={styles['purpose']}>{purpose}</p>
      </div>
      <div className={styles['body']}>
        <RetryNotice problem={problem} />
        {rows !== undefined && (
          <div className={styles['card']}>
            {rows.length === 0 ? (
              <p className={styles['empty']}>{empty}</p>
            ) : (
              <ul className={styles['rows']}>{rows}</ul>
            )}
            {footer && <div className={styles['footer']}>{footer}</div>}
          </div>
        )}
      </div>
    </section>
  );
}
