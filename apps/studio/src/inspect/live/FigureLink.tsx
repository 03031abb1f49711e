/** A figure that opens its runs, if it has any. */
import { createContext, type ReactNode, use } from 'react';
import { Link } from 'wouter';
import type { Figure } from './figures.ts';
import styles from './Live.module.css';

/** False in a recording, whose runs this server does not have. */
export const HasLinks = createContext(true);

interface FigureLinkProps {
  readonly figure: Figure;
  /** The figure's subject and colour. */
  readonly part?: string | undefined;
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
  return !use(HasLinks) || href === undefined ? (
    <span data-part={part} title={title}>
      {children}
    </span>
  ) : (
    <Link href={href} className={styles['figure'] ?? ''} data-part={part} title={title}>
      {children}
    </Link>
  );
}
