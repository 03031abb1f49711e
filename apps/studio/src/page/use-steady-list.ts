/**
 * A list, newest first, that does not move under the pointer: its rows are kept up to date, and newer
 * ones are counted until somebody asks for them.
 */
import { useEffect } from 'react';
import type { Answer } from '../api/request.ts';
import {
  POLL_INTERVAL_MS,
  askAgain,
  useAnswer,
  usePages,
  type Paged,
  type Question,
} from '../api/use-answer.ts';

export function useSteadyList<Page extends Paged, Row>(
  question: Question,
  ask: (cursor?: string) => Promise<Answer<Page>>,
  rowsOf: (page: Page) => readonly Row[],
  idOf: (row: Row) => string,
) {
  const { pages, paging } = usePages(question, ask);
  // Polled, because the stream omits untraced runs and cannot apply the filters.
  const { value: newest } = useAnswer([...question, 'newest'], ask, POLL_INTERVAL_MS);
  const rows = new Map(pages.flatMap(rowsOf).map((row) => [idOf(row), row]));
  const fresh = newest === undefined ? [] : rowsOf(newest);
  for (const row of fresh) if (rows.has(idOf(row))) rows.set(idOf(row), row);
  const count = paging.isLoading ? 0 : fresh.filter((row) => !rows.has(idOf(row))).length;
  const isFirst = rows.size === 0 && count > 0;
  useEffect(() => {
    if (isFirst) void askAgain();
  }, [isFirst]);
  return {
    rows: [...rows.values()],
    newest: newest ?? pages[0],
    newer: { count, mayBeMore: count === fresh.length && newest?.cursor !== undefined },
    paging,
  };
}
