/**
 * The few facts by which a list says what a run did: its first request and its first key.
 */
import * as z from 'zod';
import { blockCallTest, claimKeysOf, returnedErrorOf } from './block-calls.ts';
import type { RuntimeEvent } from './runtime-event.ts';

export const runSummary = z.object({
  /** The labels of the first answers that its waits got, such as `Yes`. */
  answers: z.array(z.string()),
  /** The first request that a service has answered. An unsafe one comes before any `GET`. */
  request: z.object({ method: z.string(), url: z.string() }).optional(),
  /** The number of such requests, without the safe ones if there is an unsafe one. */
  requests: z.number(),
  /** The first key that it has committed, with `put`, `merge` or `delete` as its last `operation`. */
  write: z.object({ key: z.string(), operation: z.string() }).optional(),
  /** The number of keys that it has committed, without those in which *Only new items* remembers items. */
  keys: z.number(),
  /**
   * Present if an item of a list has failed, even if the run continued. `total` counts the items of all its
   * lists.
   */
  items: z.object({ failed: z.number(), total: z.number() }).optional(),
  /** The first limit at which a block has stopped instead of failing, such as `20 pages`. */
  stoppedAt: z.string().optional(),
});
export type RunSummary = z.infer<typeof runSummary>;

/** The summary, with the waits' results in place of their labels, which need the DAG. */
export interface TraceSummary extends Omit<RunSummary, 'answers'> {
  readonly resumed: readonly { readonly node: string; readonly result: string | undefined }[];
}

const ANSWERS_MAX = 3;
export const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);

/** The kinds that {@link summaryOf} reads. */
export const SUMMARY_KINDS: ReadonlySet<string> = new Set([
  'invocation.resumed',
  'function.started',
  'function.finished',
  'log',
  'fetch.finished',
  'cache.write',
  'storage.merged',
]);

/** The result of a box's first node begins with its counts, so a cut result still has them. */
const FILTER_COUNTS = /^\{"listed":\d+,"untested":(\d+)/u;

/** The blocks with the setting *At most*. They log no text of a user, and name their limit in this line. */
const LIMITED_BLOCKS = ['blockList', 'blockFind', 'blockRequest', 'blockRow'];
const STOPPED = /^Stopped at the limit of (\d+ [a-z ]+)\.$/u;

/** A restart abandons the earlier attempts of its segment. */
function lastAttemptsOf(events: readonly RuntimeEvent[]) {
  const calls = events.filter(
    (event) =>
      event.kind === 'function.started' ||
      event.kind === 'function.finished' ||
      event.kind === 'log',
  );
  const lastAttempts = new Map(
    calls
      .toSorted((a, b) => a.attempt - b.attempt)
      .map(({ segment, attempt }) => [segment, attempt]),
  );
  return calls.filter(({ segment, attempt }) => lastAttempts.get(segment) === attempt);
}

function listFactsOf(events: readonly RuntimeEvent[]): Pick<RunSummary, 'items' | 'stoppedAt'> {
  const lengths = new Map<string, number>();
  const failedItems = new Set<string>();
  const [isFilter, isRow, isLimited] = [
    blockCallTest(events, ['blockList']),
    blockCallTest(events, ['blockRow']),
    blockCallTest(events, LIMITED_BLOCKS),
  ];
  // An item that has failed in the filter has no call of its own.
  const failedInFilter = new Map<string, number>();
  let stoppedAt: string | undefined;
  for (const event of lastAttemptsOf(events)) {
    const { node = '' } = event;
    if (event.kind === 'log') {
      if (isLimited(node)) stoppedAt ??= STOPPED.exec(event.text)?.[1];
    } else if (event.kind === 'function.started') {
      if (event.items !== undefined) lengths.set(node, event.items);
    } else if (isFilter(node)) {
      failedInFilter.set(node, Number(FILTER_COUNTS.exec(event.result ?? '')?.[1] ?? 0));
    } else if (node.endsWith(']') && lengths.has(node.replace(/\[\d+\]$/u, ''))) {
      // A later try of the item may succeed.
      const hasReturnedError = isRow(node) && returnedErrorOf(event.result) !== undefined;
      if (event.status === 'failed' || hasReturnedError) failedItems.add(node);
      else failedItems.delete(node);
    }
  }
  const untested = [...failedInFilter.values()].reduce((sum, count) => sum + count, 0);
  const failed = failedItems.size + untested;
  const total = [...lengths.values()].reduce((sum, length) => sum + length, untested);
  return { ...(failed > 0 && { items: { failed, total } }), ...(stoppedAt && { stoppedAt }) };
}

/** @param events those of one run, in their order */
export function summaryOf(events: readonly RuntimeEvent[]): TraceSummary {
  const results = new Map<string | undefined, string | undefined>();
  const waits = new Set<string>();
  const requests = new Map<string, { method: string; url: string }>();
  const operations = new Map<string, string>();
  const committed = new Set<string>();
  for (const event of events) {
    if (event.kind === 'function.finished') results.set(event.node, event.result);
    else if (event.kind === 'invocation.resumed' && event.by !== 'timeout') waits.add(event.node);
    else if (event.kind === 'cache.write') operations.set(event.key, event.operation);
    else if (event.kind === 'storage.merged') committed.add(event.key);
    else if (event.kind === 'fetch.finished' && event.status !== undefined && !event.notSent) {
      const { segment = 1, request, method, url } = event;
      // Each attempt that gets the response tells of it.
      requests.set(`${segment} ${request}`, { method, url });
    }
  }
  for (const claim of claimKeysOf(events)) committed.delete(claim);
  const unsafe = [...requests.values()].filter(({ method }) => !SAFE_METHODS.has(method));
  const summarized = unsafe.length > 0 ? unsafe : [...requests.values()];
  const key = [...operations.keys(), ...committed].find((one) => committed.has(one));
  return {
    resumed: [...waits].slice(0, ANSWERS_MAX).map((node) => ({ node, result: results.get(node) })),
    request: summarized[0],
    requests: summarized.length,
    write: key === undefined ? undefined : { key, operation: operations.get(key) ?? 'put' },
    keys: committed.size,
    ...listFactsOf(events),
  };
}
