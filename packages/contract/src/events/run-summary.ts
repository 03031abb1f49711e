/**
 * The few facts by which a list says what a run did: its first request and its first key.
 */
import * as z from 'zod';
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
  /** The number of keys that it has committed. */
  keys: z.number(),
});
export type RunSummary = z.infer<typeof runSummary>;

/** The summary, with the waits' results in place of their labels, which need the DAG. */
export interface TraceSummary extends Omit<RunSummary, 'answers'> {
  readonly resumed: readonly { readonly node: string; readonly result: string | undefined }[];
}

const ANSWERS_MAX = 3;
const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);

/** The kinds that {@link summaryOf} reads. */
export const SUMMARY_KINDS: ReadonlySet<string> = new Set([
  'invocation.resumed',
  'function.finished',
  'fetch.finished',
  'cache.write',
  'storage.merged',
]);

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
  const unsafe = [...requests.values()].filter(({ method }) => !SAFE_METHODS.has(method));
  const summarized = unsafe.length > 0 ? unsafe : [...requests.values()];
  const key = [...operations.keys(), ...committed].find((one) => committed.has(one));
  return {
    resumed: [...waits].slice(0, ANSWERS_MAX).map((node) => ({ node, result: results.get(node) })),
    request: summarized[0],
    requests: summarized.length,
    write: key === undefined ? undefined : { key, operation: operations.get(key) ?? 'put' },
    keys: committed.size,
  };
}
