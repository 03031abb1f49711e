/** The pauses that a service asks for with the status 429. */
import type { Scope } from './scope.ts';

const TIME_LIMIT_MS_DEFAULT = 10_000;
// The part of a call's time that is kept for returning.
const TIME_MARGIN_MS = 500;
const PAUSE_MS_MIN = 100;

// The end of each pause, by run and service. The items of a box share this, so all of them wait.
const pauseEnds = new Map<string, number>();

export const deadlineAfter = (limitMs = TIME_LIMIT_MS_DEFAULT): number =>
  performance.now() + limitMs - Math.min(TIME_MARGIN_MS, limitMs / 4);

const pauseName = (url: string, { cloud }: Scope): string =>
  `${cloud.invocation.id} ${url.split('/', 3).join('/')}`;

// Retry-After has seconds or a date. Without it, the pause begins at a second, and doubles.
export function beginPause(url: string, headers: Headers, earlier: number, scope: Scope): void {
  const asked = headers.get('retry-after')?.trim() ?? '';
  const statedMs = /^\d+(?:\.\d+)?$/u.test(asked)
    ? Number(asked) * 1000
    : Date.parse(asked) - (Date.parse(headers.get('date') ?? '') || Date.now());
  const pauseMs = Number.isNaN(statedMs) ? 1000 * 2 ** earlier : statedMs;
  const [name, nowMs] = [pauseName(url, scope), performance.now()];
  for (const [other, endMs] of pauseEnds) if (endMs <= nowMs) pauseEnds.delete(other);
  pauseEnds.set(name, Math.max(pauseEnds.get(name) ?? 0, nowMs + Math.max(pauseMs, PAUSE_MS_MIN)));
}

export async function awaitPause(url: string, scope: Scope): Promise<void> {
  const name = pauseName(url, scope);
  let awaitedMs = 0;
  // Another item may lengthen the pause meanwhile.
  for (let endMs = pauseEnds.get(name) ?? 0; endMs > awaitedMs; endMs = pauseEnds.get(name) ?? 0) {
    const leftMs = endMs - performance.now();
    if (leftMs <= 0) return;
    if (endMs > (scope.deadlineMs ?? Infinity)) {
      const message =
        `The service answered 429, and asks for a pause of ${Math.ceil(leftMs / 1000)} s. ` +
        'That does not fit into the time limit. Raise “Time limit of a call”.';
      throw Object.assign(new Error(message), { code: 429 });
    }
    await scope.cloud.sleep(Math.ceil(leftMs));
    awaitedMs = endMs;
  }
}
