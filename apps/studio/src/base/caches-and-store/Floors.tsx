/**
 * The picture of one step: code over caches over the store. Step, the Lab and the round's wall all draw
 * it, so this folder takes plain values and needs no library.
 */
import type { ReactNode } from 'react';
import { type Pipe, Pipes } from './Pipes.tsx';
import styles from './Floors.module.css';

interface FloorsProps {
  readonly className?: string | undefined;
  readonly label?: string | undefined;
  /** `compact` has no column for the floors' names, and `strips` has one low row for each lower floor. */
  readonly form?: 'wide' | 'compact' | 'strips' | undefined;
  /** Stands above the panes. */
  readonly heading?: ReactNode;
  /** The top floor. */
  readonly children: ReactNode;
  /** Without it, the floor is left out. */
  readonly caches?: ReactNode;
  readonly store: ReactNode;
  /** Follows the name of the store's floor. */
  readonly storeNote?: ReactNode;
  readonly pipes?: readonly Pipe[] | undefined;
}

export function Floors(props: FloorsProps) {
  const { className = '', label, form = 'wide', heading, caches, storeNote, pipes = [] } = props;
  return (
    <div
      className={`${styles['picture']} ${className}`}
      role={label === undefined ? undefined : 'group'}
      aria-label={label}
      data-form={form}
      data-testid="picture"
    >
      <div className={styles['top']}>
        {heading !== undefined && <div className={styles['heading']}>{heading}</div>}
        <div className={styles['panes']}>{props.children}</div>
      </div>
      {caches !== undefined && (
        <div className={styles['caches']} role="group" aria-label="Caches">
          <p className={styles['name']}>
            <b>Caches</b> <span>One on each worker</span>
          </p>
          <div className={styles['row']}>{caches}</div>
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
