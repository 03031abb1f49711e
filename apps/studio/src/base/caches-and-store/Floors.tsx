/**
 * The caches over the store, on every screen. Phones load this folder too, so it takes plain values and
 * needs no library. Links and dialogs arrive as children.
 */
import type { ReactNode } from 'react';
import { type Pipe, Pipes } from './Pipes.tsx';
import styles from './Floors.module.css';

interface FloorsProps {
  readonly className?: string | undefined;
  readonly label?: string | undefined;
  /** `compact` has no column for the floors' names, and `strips` has one low row for each lower floor. */
  readonly form?: 'wide' | 'compact' | 'strips' | undefined;
  /** `card` is smaller, for the floors below a DAG. */
  readonly size?: 'card' | undefined;
  /** Stands above the panes. */
  readonly heading?: ReactNode;
  /** The top floor. Without it, these floors are the lower part of a screen's own picture. */
  readonly children?: ReactNode;
  /** Without it, the floor is left out. */
  readonly caches?: ReactNode;
  /** Follows the name of the caches' floor. */
  readonly cachesNote?: ReactNode;
  /** Follows the row of caches. */
  readonly afterCaches?: ReactNode;
  readonly store: ReactNode;
  /** Follows the name of the store's floor. */
  readonly storeNote?: ReactNode;
  readonly pipes?: readonly Pipe[] | undefined;
}

export function Floors(props: FloorsProps) {
  const { className = '', label, form = 'wide', heading, caches, storeNote, pipes = [] } = props;
  const hasTop = props.children !== undefined;
  return (
    <div
      className={`${styles['picture']} ${className}`}
      role={label === undefined ? undefined : 'group'}
      aria-label={label}
      data-form={form}
      data-size={props.size}
      data-testid={hasTop ? 'picture' : undefined}
    >
      {hasTop && (
        <div className={styles['top']}>
          {heading !== undefined && <div className={styles['heading']}>{heading}</div>}
          <div className={styles['panes']}>{props.children}</div>
        </div>
      )}
      {caches !== undefined && (
        <div className={styles['caches']} role="group" aria-label="Caches">
          <p className={styles['name']}>
            <b>Caches</b> <span>{props.cachesNote ?? 'One on each worker'}</span>
          </p>
          <div className={styles['row']}>{caches}</div>
          {props.afterCaches}
        </div>
      )}
      <div
        className={styles['store']}
        role="group"
        aria-label="Store"
        data-anchor="floor"
        data-deep
      >
        <p className={styles['name']} data-noted={storeNote !== undefined || undefined}>
          <b>Store</b> <span>{storeNote}</span>
        </p>
        <div className={styles['row']}>{props.store}</div>
      </div>
      <Pipes pipes={pipes} />
    </div>
  );
}

/** Stands on a floor that has nothing to show. */
export const Nothing = ({ children }: { readonly children: ReactNode }) => (
  <p className={styles['nothing']}>{children}</p>
);

/** The heading of one of two levels, with how it ends. */
export function Ending({
  tone,
  children,
}: {
  readonly tone?: 'bad' | 'good' | undefined;
  readonly children: ReactNode;
}) {
  return (
    <p className={styles['ending']} data-tone={tone}>
      {children}
    </p>
  );
}
