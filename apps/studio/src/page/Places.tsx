/**
 * The navigation links of the top bar.
 */
import type { InvocationStatus } from '@stormglass/contract';
import { Link } from 'wouter';
import { runsAddress, versionsAddress } from '../address/addresses.ts';
import { useMayChange } from '../backend/use-rights.ts';
import styles from './TopBar.module.css';

export interface Place {
  readonly title: string;
  /** Absent while there is nothing to go to; `hint` says why. */
  readonly href: string | undefined;
  readonly hint?: string;
  readonly isCurrent?: boolean;
  /** Whether the place is a page of its own, which the browser has to load. */
  readonly isOtherPage?: boolean;
}

export function Places({ places }: { readonly places: readonly Place[] }) {
  const mayChange = useMayChange();
  const shown = (title: string) => (title === 'Edit' && !mayChange ? 'View' : title);
  return (
    <nav aria-label="Places" className={styles['places']}>
      {places.map(({ title, href, hint, isCurrent = false, isOtherPage = false }) =>
        href === undefined ? (
          <span
            key={title}
            role="link"
            aria-disabled
            aria-current={isCurrent ? 'page' : undefined}
            title={hint}
          >
            {shown(title)}
          </span>
        ) : isOtherPage ? (
          <a key={title} href={href}>
            {title}
          </a>
        ) : (
          <Link key={title} href={href} aria-current={isCurrent ? 'page' : undefined}>
            {shown(title)}
          </Link>
        ),
      )}
    </nav>
  );
}

/** The navigation of the screens that belong to no DAG. */
export const serverPlaces = (current: 'DAGs' | 'Runs' | 'Keys'): readonly Place[] =>
  [
    { title: 'DAGs', href: '/' },
    { title: 'Runs', href: runsAddress({}) },
    { title: 'Keys', href: '/keys' },
    { title: 'Lab', href: '/lab' },
    { title: 'Lessons', href: '/learn', isOtherPage: true },
  ].map((place) => ({ ...place, isCurrent: place.title === current }));

/** The versions of what a run ran, for the top bar. */
export function versionsPlace(run: InvocationStatus): Place {
  const name = run.dag ?? run.function ?? '';
  const href = versionsAddress(run.dag === undefined ? 'function' : 'dag', name);
  return {
    title: 'Versions',
    href: run.deleted === true ? undefined : href,
    hint: `${name} has been deleted`,
  };
}
