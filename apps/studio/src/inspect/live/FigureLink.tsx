/** A figure that opens its runs, if it has any. */
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { Figure } from './figures.ts';
import styles from './Live.module.css';

interface FigureLinkProps {
  readonly figure: Figure;
  /** The figure's subject and colour. */
  readonly part?: string;
  readonly title?: string;
  /** Replaces the figure's text. */
  readonly children?: ReactNode;
}

export function FigureLink({
  figure: { text, href },
  part,
  title,
  children = text,
}: FigureLinkProps) {
  return href === undefined ? (
    <span data-part={part}>{children}</span>
  ) : (
    <Link href={href} className={styles['figure'] ?? ''} data-part={part} title={title}>
      {children}
    </Link>
  );
}
