/** A band below the page. It takes its room from the page, so it covers nothing and moves no text. */
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import styles from './Dock.module.css';

interface DockProps {
  readonly label: string;
  readonly children: ReactNode;
}

export function Dock({ label, children }: DockProps) {
  return createPortal(
    <section className={styles['dock']} aria-label={label} data-region>
      {children}
    </section>,
    document.body,
  );
}
