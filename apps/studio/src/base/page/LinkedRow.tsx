/** A table row that is clickable as a whole. One cell must contain the same link, for the keyboard. */
import type { MouseEvent, ReactNode } from 'react';
import { useLocation } from 'wouter';
import styles from './Page.module.css';

export function LinkedRow({
  href,
  testId,
  children,
}: {
  readonly href: string;
  readonly testId?: string;
  readonly children: ReactNode;
}) {
  const [, navigate] = useLocation();
  function follow({ target, currentTarget }: MouseEvent) {
    // The clicks in a dialog that a cell has opened arrive here too.
    if (!(target instanceof Element) || !currentTarget.contains(target)) return;
    const isControl = target.closest('a, button') !== null;
    const isSelecting = getSelection()?.type === 'Range';
    if (!isControl && !isSelecting) navigate(href);
  }
  return (
    <tr className={styles['linked']} data-testid={testId} onClick={follow}>
      {children}
    </tr>
  );
}
