/** Retries for the requests that are safe to repeat. */
import type { Problem } from '@stormglass/contract';
import { retryDelayMs } from '../backoff.ts';
import type { Client } from './client.ts';

const ATTEMPTS_DEFAULT = 5;
/** A caller who is asked to wait longer gets the problem instead. */
const WAIT_MS_MAX = 300_000;
/** A run limit may ask for a day. It is the caller's own rule, so the caller soon hears of it. */
const LIMIT_WAIT_MS_MAX = 10_000;
/** These have started nothing. */
const REFUSALS = ['overloaded', 'too-many-runs'];
const TRANSIENT_PROBLEMS = ['unreachable', 'unavailable', ...REFUSALS];

export interface RetryOptions {
  /** Including the first. Defaults to 5, with about four seconds of back-off in total. */
  readonly attemptsMax?: number;
}

/** Avoids `crypto.randomUUID`, which pages served over plain HTTP do not have. */
const newIdempotencyKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** A 507 speaks only for its own try, and only the client knows that an earlier one may be in progress. */
const unknownOutcome = (full: Problem): Problem => ({
  ...full,
  type: 'unavailable',
  status: 503,
  title: 'The outcome is unknown',
  detail: `An earlier try of this request may yet take effect. The last one was refused: ${full.detail}`,
});

/** Resolves early when the signal aborts. */
function wait(delayMs: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : delayMs);
    signal?.addEventListener('abort', end);
  });
}

/**
 * Repeats reads, invocations and key writes after a transient failure, no sooner than its
 * `Retry-After` says. Invocations and key writes get
 * an idempotency key, so they take effect once. Other writes are sent once: if the first had arrived,
 * a repeat could undo somebody else's later change.
 */
export const withRetries = (
  client: Client,
  { attemptsMax = ATTEMPTS_DEFAULT }: RetryOptions = {},
): Client => ({
  async request(method, path, original) {
    if (method !== 'GET' && !original.deduplicated) return client.request(method, path, original);
    const request = original.deduplicated
      ? {
          ...original,
          idempotencyKey: original.idempotencyKey ?? newIdempotencyKey(),
          // A key is valid for one body only, and the caller may change its object between attempts.
          body: original.body && JSON.parse(JSON.stringify(original.body)),
        }
      : original;
    let isInDoubt = false;
    for (let attempt = 1; ; attempt += 1) {
      const result = await client.request(method, path, request);
      if (!result.ok && isInDoubt && result.problem.type === 'storage-full')
        return { ...result, problem: unknownOutcome(result.problem) };
      isInDoubt ||= !result.ok && !REFUSALS.includes(result.problem.type);
      if (result.ok || attempt >= attemptsMax || !TRANSIENT_PROBLEMS.includes(result.problem.type))
        return result;
      // Those who were refused together must not come back together.
      const askedMs = (result.retryAfterMs ?? 0) * (1 + Math.random() / 5);
      const isLimit = result.problem.type === 'too-many-runs';
      if (askedMs > (isLimit ? LIMIT_WAIT_MS_MAX : WAIT_MS_MAX)) return result;
      await wait(Math.max(askedMs, retryDelayMs(attempt, Math.random())), request.signal);
    }
  },
});
