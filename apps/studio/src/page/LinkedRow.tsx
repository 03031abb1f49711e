/** A table row that leads somewhere as a whole. For the keyboard one of its cells has the same link. */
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
