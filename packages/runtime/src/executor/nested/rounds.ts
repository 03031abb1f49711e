/**
 * Runs a `repeat` node: one call after another, for as long as its condition holds of the last.
 */
import {
  conditionOf,
  FLOW_LIMITS,
  nestedCallId,
  type Repeat,
  type Session,
  takenEdges,
} from '@stormglass/core';
import type { ArgumentSource } from '../argument-sources.ts';
import { type Abort, type CallEnd, type CallOutcome, STOPPED } from '../call-end.ts';
import { failedAt, type RunStep, type Step, Steps, withValue } from './frame.ts';

/** The condition means what it means on an edge. */
function holds(when: string, outcome: CallOutcome): boolean {
  if (outcome.status === 'stopped' || (outcome.status === 'failed' && !outcome.isCatchable))
    return false;
  return takenEdges([{ from: '', to: '', when }], outcome).size > 0;
}

export function runRounds(
  { frame, id, sources: first }: Step,
  { while: when, max = FLOW_LIMITS.roundsDefault, into }: Repeat,
  runRound: RunStep,
  before: Session,
  then: (end: CallEnd) => void,
): Abort {
  const steps = new Steps();
  const mayDrop = conditionOf(when).about === 'error';
  const run = (round: number, sources: readonly ArgumentSource[], from: Session): void => {
    const step = { frame, id: nestedCallId(id, `[${round}]`), sources, mayDrop };
    const onEnd = (end: CallEnd): void => {
      const { outcome, session } = end;
      if (!holds(when, outcome)) then(end);
      else if (steps.isAborted) then({ outcome: STOPPED, session });
      else if (round + 1 >= max) {
        const detail = `After ${max} rounds of ${id.path}, its condition still holds: ${when}`;
        then({ outcome: failedAt(id, { type: 'too-many-rounds', detail }), session });
      } else {
        const isCarried = into !== undefined && outcome.status === 'returned';
        run(round + 1, isCarried ? withValue(sources, into, outcome.value) : sources, session);
      }
    };
    steps.next(() => runRound(step, from, onEnd));
  };
  run(0, first, before);
  return steps.abort;
}
