/** A table row that is clickable as a whole. One cell must contain the same link, for the keyboard. */
import type { MouseEvent, ReactNode } from 'react';
import { useLocation } from 'wouter';
import styles from './Page.module.css';

export function LinkedRow({
  href,
  children,
}: {
  readonly href: string;
  readonly children: ReactNode;
}) {
  const [, navigate] = useLocation();
  function follow({ target }: MouseEvent) {
    const isControl = target instanceof Element && target.closest('a, button') !== null;
    const isSelecting = getSelection()?.type === 'Range';
    if (!isControl && !isSelecting) navigate(href);
  }
  return (
    <tr className={styles['linked']} onClick={follow}>
      {children}
    </tr>
  );
}
