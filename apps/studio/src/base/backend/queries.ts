/**
 * Hooks that load a backend's data into a component, whole or page by page.
 */
import { type ApiResult, ProblemError, unwrap } from '@stormglass/client';
import type { Problem } from '@stormglass/contract';
import { keepPreviousData, QueryClient, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useBusy, whileBusy } from '../ui/busy.ts';
import { type Backend, perBackend, useBackend } from './backend.ts';

/** The cache key of a request: every value that its result depends on. */
export type QueryKey = readonly unknown[];

/** A query that gives `undefined` throws, so "nothing" is `null`. */
type Loaded = object | string | number | boolean | null;

export const POLL_INTERVAL_MS = 2_000;

// Results are dropped with their screen. Requests also go out offline, since the server may be local.
const queryClientOf = perBackend(
  () =>
    new QueryClient({
      defaultOptions: { queries: { gcTime: 0, retry: false, networkMode: 'always' } },
    }),
);

function problemOf(error: Error | null): Problem | undefined {
  if (error !== null && !(error instanceof ProblemError)) throw error;
  return error?.problem;
}

/** Reloads every query on the screen, after a write or to retry. */
export const reloadQueries = (backend: Backend): Promise<void> =>
  whileBusy(queryClientOf(backend).invalidateQueries());

/** The last good value of a request that is on the screen. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the key decides the type
export const loadedValueOf = <T extends Loaded>(backend: Backend, key: QueryKey): T | undefined =>
  queryClientOf(backend).getQueryData<T>(key);

/** The last good value stays while there is a problem. */
export function useRequest<T extends Loaded>(
  key: QueryKey,
  load: () => Promise<ApiResult<T>>,
  intervalMs?: number | ((value: T | undefined) => number | false),
) {
  const { data, error, isFetched } = useQuery(
    {
      queryKey: key,
      queryFn: () => unwrap(load()),
      refetchInterval: ({ state }) =>
        typeof intervalMs === 'function' ? intervalMs(state.data) : (intervalMs ?? false),
    },
    queryClientOf(useBackend()),
  );
  useBusy(!isFetched);
  return { value: data, problem: problemOf(error), isAnswered: isFetched };
}

/** Like {@link useRequest}, but only {@link reloadQueries} loads it again, and no return to the tab. */
export function useSnapshot<T extends Loaded>(key: QueryKey, load: () => Promise<ApiResult<T>>) {
  const { data, error, isFetched } = useQuery(
    { queryKey: key, queryFn: () => unwrap(load()), staleTime: Infinity },
    queryClientOf(useBackend()),
  );
  useBusy(!isFetched);
  return { value: data, problem: problemOf(error) };
}

export interface Paged {
  readonly cursor?: string | undefined;
}

export interface Paging {
  readonly problem: Problem | undefined;
  readonly hasMore: boolean;
  readonly isLoading: boolean;
  readonly loadMore: () => void;
}

/** When the key changes, the previous pages stay until the first new page has loaded. */
export function usePages<Page extends Paged>(
  key: QueryKey,
  load: (cursor?: string) => Promise<ApiResult<Page>>,
) {
  const query = useInfiniteQuery(
    {
      queryKey: key,
      queryFn: ({ pageParam }) => unwrap(load(pageParam === '' ? undefined : pageParam)),
      initialPageParam: '',
      getNextPageParam: (last: Page) => last.cursor,
      placeholderData: keepPreviousData,
    },
    queryClientOf(useBackend()),
  );
  useBusy(query.isFetching);
  const paging: Paging = {
    problem: problemOf(query.error),
    hasMore: query.hasNextPage,
    isLoading: query.isFetching,
    loadMore: () => void query.fetchNextPage({ cancelRefetch: false }),
  };
  return { pages: query.data?.pages ?? [], paging };
}
