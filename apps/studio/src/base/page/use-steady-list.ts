/**
 * A list, newest first, that does not move under the pointer: its rows are kept up to date, and newer
 * ones are counted until somebody asks for them.
 */
import type { ApiResult } from '@stormglass/client';
import { useEffect } from 'react';
import { useBackend } from '../backend/backend.ts';
import {
  type Paged,
  POLL_INTERVAL_MS,
  type QueryKey,
  reloadQueries,
  usePages,
  useRequest,
} from '../backend/queries.ts';

export function useSteadyList<Page extends Paged, Row>(
  key: QueryKey,
  load: (cursor?: string) => Promise<ApiResult<Page>>,
  rowsOf: (page: Page) => readonly Row[],
  idOf: (row: Row) => string,
) {
  const backend = useBackend();
  const { pages, paging } = usePages(key, load);
  // Polled, because the stream omits untraced runs and cannot apply the filters.
  const { value: newest } = useRequest([...key, 'newest'], load, POLL_INTERVAL_MS);
  const rows = new Map(pages.flatMap(rowsOf).map((row) => [idOf(row), row]));
  const latest = newest === undefined ? [] : rowsOf(newest);
  for (const row of latest) if (rows.has(idOf(row))) rows.set(idOf(row), row);
  const count = paging.isLoading ? 0 : latest.filter((row) => !rows.has(idOf(row))).length;
  const isFirst = rows.size === 0 && count > 0;
  useEffect(() => {
    if (isFirst) void reloadQueries(backend);
  }, [backend, isFirst]);
  return {
    rows: [...rows.values()],
    newest: newest ?? pages[0],
    newer: { count, mayBeMore: count === latest.length && newest?.cursor !== undefined },
    cursor: pages.at(-1)?.cursor,
    paging,
  };
}
