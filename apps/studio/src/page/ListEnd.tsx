/** The end of a paged list: the way to the next page, or why there is nothing. */
import { useEffect, type ReactNode } from 'react';
import type { Paging } from '../api/use-answer.ts';
import { Button } from '../design/primitives/Button.tsx';
import { RetryNotice } from './RetryNotice.tsx';
import styles from './Page.module.css';

interface ListEndProps {
  readonly paging: Paging;
  readonly more: string;
  readonly isEmpty: boolean;
  /** Goes on to the next page by itself; a search may answer with empty pages before it finds something. */
  readonly isSearching?: boolean;
  /** Shown when the whole list is empty. */
  readonly children: ReactNode;
}

export function ListEnd({ paging, more, isEmpty, isSearching = isEmpty, children }: ListEndProps) {
  const { problem, hasMore, isLoading, loadMore } = paging;
  const goesOn = isSearching && hasMore && !isLoading && problem === undefined;
  useEffect(() => {
    if (goesOn) loadMore();
  }, [goesOn, loadMore]);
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
