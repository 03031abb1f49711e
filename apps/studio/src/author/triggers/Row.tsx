/** One line of a trigger's form: its title at the left, and what belongs to it at the right. */
import type { ReactNode } from 'react';
import styles from './Triggers.module.css';

export function Row({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div className={styles['row']}>
      <span>{title}</span>
      <div>{children}</div>
    </div>
  );
}
