/** The footer of a paged list: a button for the next page, a problem, or the empty state. */
import { type ReactNode, useEffect } from 'react';
import type { Paging } from '../backend/queries.ts';
import { Button } from '../ui/Button.tsx';
import { RetryNotice } from './RetryNotice.tsx';
import styles from './Page.module.css';

interface ListEndProps {
  readonly paging: Paging;
  readonly more: string;
  readonly isEmpty: boolean;
  /** Loads further pages automatically, since a search can return empty pages before a match. */
  readonly isSearching?: boolean;
  /** Shown when the whole list is empty. */
  readonly children: ReactNode;
}

export function ListEnd({ paging, more, isEmpty, isSearching = isEmpty, children }: ListEndProps) {
  const { problem, hasMore, isLoading, loadMore } = paging;
  const continues = isSearching && hasMore && !isLoading && problem === undefined;
  useEffect(() => {
    if (continues) loadMore();
  }, [continues, loadMore]);
  if (problem !== undefined) return <RetryNotice problem={problem} />;
  if (hasMore) {
    return (
      <div className={styles['more']}>
        <Button onPress={loadMore}>{isSearching ? 'Searching…' : more}</Button>
      </div>
    );
  }
  return isEmpty ? (
    <p role="status" className={styles['empty']}>
      {isLoading ? 'Loading…' : children}
    </p>
  ) : null;
}
