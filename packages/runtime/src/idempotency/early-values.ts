/**
 * Handles values sent to a wait in a loop under a path that names no round
 * (docs/guides/run-names.md#a-wait-in-a-loop). They are stored in order among the run's kept values until a
 * round takes them.
 */
import type { GivenOutcomes } from '../protocol/values/given.ts';

/** The limit per wait. */
export const EARLY_VALUES_MAX = 100;

/** A suffix that makes each such value's path unique. No call's path ends this way. */
const NUMBER = /:(?<number>\d+)$/u;

/** The path that a kept value was sent to. */
export const sentPathOf = (kept: string): string => kept.replace(NUMBER, '');

/** The paths of the kept values that are for the next rounds, oldest first. */
export const earlyPathsIn = (kept: ReadonlyMap<string, unknown>): string[] =>
  [...kept.keys()].filter((path) => NUMBER.test(path));

export function nextEarlyPath(kept: ReadonlyMap<string, unknown>, sent: string): string {
  const numbers = earlyPathsIn(kept).map((path) => Number(NUMBER.exec(path)?.groups?.['number']));
  return `${sent}:${Math.max(0, ...numbers) + 1}`;
}

/** Whether `call` matches the path `sent`. Where that path names no round of a loop, any round matches. */
function isRoundOf(sent: string, call: string): boolean {
  const [wanted, parts] = [sent.split('/'), call.split('/')];
  return (
    wanted.length === parts.length &&
    parts.every((part, at) => [part, part.replace(/\[\d+\]$/u, '')].includes(wanted[at] ?? ''))
  );
}

/** The round that is waiting at the path, and has neither received a value nor timed out. */
export function openRoundOf(
  given: GivenOutcomes,
  kept: ReadonlyMap<string, unknown>,
  sent: string,
  nowMs = -Infinity,
): string | undefined {
  const [path] =
    given
      .entries()
      .find(
        ([call, outcome]) =>
          outcome.status === 'waiting' &&
          outcome.untilMs > nowMs &&
          !kept.has(call) &&
          isRoundOf(sent, call),
      ) ?? [];
  return path;
}
