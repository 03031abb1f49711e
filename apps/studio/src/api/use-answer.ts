/**
 * Hooks that load a backend's data into a component, whole or page by page.
 */
import { QueryClient, keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import type { Answer, ApiProblem } from './request.ts';

/** The cache key of a request: every value that its result depends on. */
export type Question = readonly unknown[];

export const POLL_INTERVAL_MS = 2_000;

// Results are dropped with their screen. Requests also go out offline, since the server may be local.
const client = new QueryClient({
  defaultOptions: { queries: { gcTime: 0, retry: false, networkMode: 'always' } },
});

class Refusal extends Error {
  readonly problem: ApiProblem;

  constructor(problem: ApiProblem) {
    super(problem.detail);
    this.problem = problem;
  }
}

function valueOf<T>(answer: Answer<T>): T {
  if (!answer.ok) throw new Refusal(answer.problem);
  return answer.value;
}

function problemOf(error: Error | null): ApiProblem | undefined {
  if (error !== null && !(error instanceof Refusal)) throw error;
  return error?.problem;
}

/** Reloads every query on the screen, after a write or to retry. */
export const askAgain = (): Promise<void> => client.invalidateQueries();

/** The last good value stays while there is a problem. */
export function useAnswer<T>(
  question: Question,
  ask: () => Promise<Answer<T>>,
  intervalMs?: number,
) {
  const { data, error } = useQuery(
    {
      queryKey: question,
      queryFn: async () => valueOf(await ask()),
      refetchInterval: intervalMs ?? false,
    },
    client,
  );
  return { value: data, problem: problemOf(error) };
}

export interface Paged {
  readonly cursor?: string | undefined;
}

export interface Paging {
  readonly problem: ApiProblem | undefined;
  readonly hasMore: boolean;
  readonly isLoading: boolean;
  readonly loadMore: () => void;
}

/** When the key changes, the previous pages stay until the first new page has loaded. */
export function usePages<Page extends Paged>(
  question: Question,
  ask: (cursor?: string) => Promise<Answer<Page>>,
) {
  const query = useInfiniteQuery(
    {
      queryKey: question,
      queryFn: async ({ pageParam }) =>
        valueOf(await ask(pageParam === '' ? undefined : pageParam)),
      initialPageParam: '',
      getNextPageParam: (last: Page) => last.cursor,
      placeholderData: keepPreviousData,
    },
    client,
  );
  const paging: Paging = {
    problem: problemOf(query.error),
    hasMore: query.hasNextPage,
    isLoading: query.isFetching,
    loadMore: () => void query.fetchNextPage({ cancelRefetch: false }),
  };
  return { pages: query.data?.pages ?? [], paging };
}
