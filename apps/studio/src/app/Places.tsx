/**
 * The navigation links of the top bar.
 */
import { Link } from 'wouter';
import styles from './TopBar.module.css';

export interface Place {
  readonly title: string;
  /** Absent while there is nothing to go to; `hint` says why. */
  readonly href: string | undefined;
  readonly hint?: string;
  readonly isCurrent?: boolean;
}

export function Places({ places }: { readonly places: readonly Place[] }) {
  return (
    <nav aria-label="Places" className={styles['places']}>
      {places.map(({ title, href, hint, isCurrent = false }) =>
        href === undefined ? (
          <span key={title} role="link" aria-disabled title={hint}>
            {title}
          </span>
        ) : (
          <Link key={title} href={href} aria-current={isCurrent ? 'page' : undefined}>
            {title}
          </Link>
        ),
      )}
    </nav>
  );
}
