/**
 * The promise of the joint log: the controller has each event of a live machine once
 * (docs/internals/machines.md#the-joint-log).
 */
import type { SimHistory } from '../history/history.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

/** The events that `these` has more often than `others`. */
function beyond(these: readonly string[], others: readonly string[]): readonly string[] {
  const left = Map.groupBy(others, (event) => event);
  return these.filter((event) => left.get(event)?.pop() === undefined);
}

export function checkJointLog(history: SimHistory, meet: Meet = UNCOUNTED): readonly Violation[] {
  const found = history.find((entry) => entry.kind === 'joint-log');
  if (found === undefined) return [];
  const { logged, fed, owed, closedGroups } = found;
  meet('the joint log has each event once, also from closed batches', closedGroups > 0);
  const wrong = [
    ['lacks', beyond(owed, logged)],
    ['has more often than they happened', beyond(logged, fed)],
  ] as const;
  return wrong
    .filter(([, events]) => events.length > 0)
    .map(([what, events]) => ({
      kind: 'joint-log',
      sentence: `The joint log ${what} ${events.length} events, first ${events[0]}`,
    }));
}
