/**
 * The values for a wait in a loop whose path names no round (docs/guides/run-names.md#a-wait-in-a-loop). They
 * stand among a run's kept values, in their order, until a round takes them.
 */
import type { GivenOutcomes } from '../protocol/values/given.ts';

/** For each wait. */
export const EARLY_VALUES_MAX = 100;

/** Makes the path of each such value unique. No call's path ends so. */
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

/** Whether the call is the one at the path, in some round of each loop for which the path names none. */
function isRoundOf(sent: string, call: string): boolean {
  const [wanted, parts] = [sent.split('/'), call.split('/')];
  return (
    wanted.length === parts.length &&
    parts.every((part, at) => [part, part.replace(/\[\d+\]$/u, '')].includes(wanted[at] ?? ''))
  );
}

/** The round that waits at the path, and has neither a value nor timed out. */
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
