/** A card with a title, a link or a control beside it, and a table. */
import { type ReactNode, useId } from 'react';
import styles from './Health.module.css';

interface PanelProps {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
}

export function Panel({ title, aside, children }: PanelProps) {
  const id = useId();
  return (
    <section className={styles['panel']} aria-labelledby={id}>
      <div className={styles['head']}>
        <h2 id={id}>{title}</h2>
        {aside}
      </div>
      {children}
    </section>
  );
}

/** Appears in a panel in place of its table. */
export function PanelNote({ children }: { readonly children: ReactNode }) {
  return <p className={styles['note']}>{children}</p>;
}

/** Two panels side by side, or one below the other where there is no room. */
export function PanelPair({ children }: { readonly children: ReactNode }) {
  return <div className={styles['pair']}>{children}</div>;
}
