/** The shares of hits, misses and stale reads, on a node of Live or of one run. */
import { Link } from 'wouter';
import styles from './ReadBar.module.css';

interface Share {
  readonly kind: string;
  readonly count: number;
  readonly text?: string;
  readonly href?: string | undefined;
}

export const ReadBar = ({ shares }: { readonly shares: readonly Share[] }) => (
  <span className={styles['bar']} data-testid="read-bar" aria-hidden>
    {shares.map(({ kind, count, text, href }) => {
      const part = { title: text, 'data-part': kind, style: { flexGrow: count } };
      // The keyboard has the words beside the bar, which are large enough to be targets.
      return href === undefined ? (
        <span key={kind} {...part} />
      ) : (
        <Link key={kind} href={href} tabIndex={-1} {...part} />
      );
    })}
  </span>
);
