/**
 * Runs a `repeat` node: one call after another, as long as the node's condition holds for the last call's
 * outcome.
 */
import {
  conditionOf,
  FLOW_LIMITS,
  holdsOf,
  nestedCallId,
  PAUSE,
  type Repeat,
  type Session,
  tooManyRounds,
} from '@stormglass/core';
import { type Given, type GivenOutcomes, STATE, textOf } from '../../protocol/values/given.ts';
import { type Abort, type CallEnd, failedCondition, STOPPED } from '../attempt/call-end.ts';
import { outcomeOfGiven, pending, returned } from '../attempt/given-calls.ts';
import { failedAt, type RunStep, type Step, Steps, withValue } from './frame.ts';
import { openWait } from './wait.ts';

interface Round {
  /** Counts from 0. */
  readonly index: number;
  /** The latest result, which is passed to the `into` port of the next round. */
  readonly carried: Given | undefined;
}

/** @param wallMs returns the current time, from which a pause between rounds is measured */
export function runRounds(
  { frame, id, sources: first, hasTimeoutEdge }: Step,
  repeat: Repeat,
  { runRound, wallMs }: { readonly runRound: RunStep; readonly wallMs: () => number },
  before: Session,
  then: (end: CallEnd) => void,
): Abort {
  const { while: when, max = FLOW_LIMITS.roundsDefault, into, waitMs } = repeat;
  const steps = new Steps();
  const mayDrop = conditionOf(when).about === 'error';
  const suspend = ({ index, carried }: Round, inside: GivenOutcomes, session: Session): void => {
    const state = new Map(inside).set(id.path + STATE.round, returned(String(index)));
    if (carried !== undefined) state.set(id.path + STATE.into, carried);
    then({ outcome: pending(state), session });
  };
  const run = (round: Round, from: Session): void => {
    const { index, carried } = round;
    const pause = nestedCallId(id, `[${index}]${PAUSE}`);
    const paused =
      index === 0 || waitMs === undefined
        ? undefined
        : (outcomeOfGiven(pause.path, frame.given?.get(pause.path)) ??
          openWait(frame, pause, { timeoutMs: waitMs }, {}, wallMs()));
    if (paused?.status === 'pending') {
      suspend(round, paused.inside, from);
      return;
    }
    const sources =
      into === undefined || !carried ? first : withValue(first, into, textOf(carried));
    const step = { frame, id: nestedCallId(id, `[${index}]`), sources, mayDrop, hasTimeoutEdge };
    const onEnd = (end: CallEnd): void => {
      const { outcome, session } = end;
      if (outcome.status === 'pending') {
        const inside = new Map(outcome.inside);
        if (paused !== undefined) inside.set(pause.path, returned(undefined));
        suspend(round, inside, session);
        return;
      }
      const isLast =
        outcome.status === 'returned'
          ? outcome.isTimedOut === true
          : outcome.status === 'failed' && !outcome.isCatchable;
      if (outcome.status === 'stopped' || isLast) {
        then(end);
        return;
      }
      const holds = holdsOf(when, outcome);
      if (!holds.ok) then({ outcome: failedCondition(step.id.path, holds.failure), session });
      else if (!holds.value) then(end);
      else if (steps.isAborted) then({ outcome: STOPPED, session });
      else if (index + 1 >= max) {
        const last = outcome.status === 'failed' ? outcome.failure : undefined;
        then({ outcome: failedAt(id, tooManyRounds(id.path, repeat, last)), session });
      } else {
        const isCarried = into !== undefined && outcome.status === 'returned';
        run({ index: index + 1, carried: isCarried ? returned(outcome.value) : carried }, session);
      }
    };
    steps.next(() => runRound(step, from, onEnd));
  };
  const index = Number(textOf(frame.given?.get(id.path + STATE.round)) ?? 0);
  run({ index, carried: frame.given?.get(id.path + STATE.into) }, before);
  return steps.abort;
}
