/** Loads the table's pages, and its counts. Nothing is loaded again until the reader asks, or writes. */
import { type ApiResult, countKeys, listKeys, queryKeys, summarizeKeys } from '@stormglass/client';
import type { CountBody } from '@stormglass/contract';
import { useEffect, useRef, useState } from 'react';
import { type Backend, nowOf, useBackend } from '../../../base/backend/backend.ts';
import { useSnapshot } from '../../../base/backend/queries.ts';
import type { KeyRow } from './columns.ts';
import { queryOf, type TableView } from './table-view.ts';
import { pagingOf, turnedIn, type TurnedPages } from './turned-pages.ts';

const PAGE_LENGTH = 50;

/** A count walks what it counts. */
export const COUNT_MAX = 100_000;

interface RowPage {
  readonly rows: readonly KeyRow[];
  readonly cursor?: string | undefined;
}

type LoadedPage = RowPage & { readonly at: Date };

interface Search {
  isOver: boolean;
}

/** The list of keys sends no large value. A search may give empty pages before a match. */
async function findRows(
  backend: Backend,
  view: TableView,
  from: string | undefined,
  search: Search,
): Promise<ApiResult<RowPage>> {
  const { prefix, contains, indexName, isDescending } = view;
  const limit = PAGE_LENGTH;
  if (indexName !== undefined || isDescending)
    return queryKeys(backend, { ...queryOf(view), limit, cursor: from });
  for (let cursor = from; ;) {
    const page = await listKeys(backend, { prefix, contains, cursor, limit });
    if (!page.ok) return page;
    ({ cursor } = page.value);
    if (page.value.keys.length > 0 || cursor === undefined || search.isOver)
      return { ok: true, value: { rows: page.value.keys, cursor } };
  }
}

async function loadPage(
  backend: Backend,
  view: TableView,
  cursor: string | undefined,
  search: Search,
): Promise<ApiResult<LoadedPage>> {
  const at = nowOf(backend);
  const page = await findRows(backend, view, cursor, search);
  if (!page.ok) return page;
  const { rows } = page.value;
  // The controller answers this. While it is away, the rows still have a value or a preview.
  const found = await summarizeKeys(
    backend,
    rows.map(({ key }) => key),
  );
  const summaries = new Map(found.ok ? found.value.keys.map((key) => [key.key, key]) : []);
  return {
    ok: true,
    value: { ...page.value, at, rows: rows.map((row) => ({ ...summaries.get(row.key), ...row })) },
  };
}

export function useKeyRows(view: TableView) {
  const backend = useBackend();
  const asked = JSON.stringify([queryOf(view), view.contains]);
  const [last, setLast] = useState<TurnedPages<LoadedPage>>();
  const search = useRef<Search>({ isOver: false });
  useEffect(
    () => () => {
      search.current.isOver = true;
    },
    [],
  );
  const turned = turnedIn(last, asked);
  const { cursor } = turned.starts.at(-1) ?? {};
  const { value: loaded, problem } = useSnapshot(
    ['keys', asked, cursor, view.index?.status === 'building'],
    () => {
      // A search for an earlier text must not continue through the whole store.
      search.current.isOver = true;
      search.current = { isOver: false };
      return loadPage(backend, view, cursor, search.current);
    },
  );
  const { next, previous, ...shown } = pagingOf(turned, loaded, problem !== undefined);
  return {
    ...shown,
    problem,
    onNext: next && (() => setLast(next)),
    onPrevious: previous && (() => setLast(previous)),
  };
}

/** `undefined` while it loads, if it has failed, and without a selection. */
export function useCount(selection: CountBody | undefined): number | undefined {
  const backend = useBackend();
  const { value } = useSnapshot<number | null>(['count', selection], async () =>
    selection === undefined
      ? { ok: true, value: null }
      : countKeys(backend, { ...selection, limit: COUNT_MAX }),
  );
  return value ?? undefined;
}
