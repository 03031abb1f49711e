/**
 * For each event, the latest accesses of one key that happened before it.
 */
import type { Moment } from './steps.ts';
import type { Timeline } from './timeline.ts';

/** By `Moment.index`. */
export type KeyThreads = readonly (readonly Moment[])[];

/** Bounds the search, so that a hot key takes linear time. Stopping early only leaves redundant threads. */
const SEARCHED_MAX = 200;

export function keyThreadsOf({ moments }: Timeline, key: string | undefined): KeyThreads {
  const threads: (readonly Moment[])[] = [];
  if (key === undefined) return threads;
  const through = (cause: Moment) =>
    cause.key === key && !cause.isDropped ? [cause] : (threads[cause.index] ?? []);
  for (const moment of moments) {
    // A new attempt inherits no versions from the previous one.
    const causes = moment.record.kind === 'invocation.started' ? [] : moment.causes;
    const [first] = causes;
    threads.push(
      first !== undefined && causes.length === 1
        ? through(first)
        : latestOf(causes.flatMap(through), threads),
    );
  }
  return threads;
}

function latestOf(accesses: readonly Moment[], threads: KeyThreads): readonly Moment[] {
  const latest = new Set(accesses);
  const searched = new Set(accesses);
  for (const { index, causes } of searched) {
    if (latest.size < 2 || searched.size > accesses.length + SEARCHED_MAX) break;
    for (const cause of causes) latest.delete(cause);
    for (const earlier of threads[index] ?? []) {
      latest.delete(earlier);
      searched.add(earlier);
    }
  }
  return [...latest];
}
