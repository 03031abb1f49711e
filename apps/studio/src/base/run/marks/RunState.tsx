/**
 * The shape of a run's state in a list. A run that did harm has no green tick, although it succeeded, and a
 * failure that somebody has settled is no longer red.
 */
import type { InvocationStatus } from '@stormglass/contract';
import { anomaliesOf } from '../../text/run-texts.ts';
import { Mark } from '../../ui/Mark.tsx';
import { StateMark } from './StateMark.tsx';

type State = Pick<
  InvocationStatus,
  'status' | 'marks' | 'retriedBy' | 'supersededBy' | 'dismissed'
>;

export function RunState(run: State) {
  if (anomaliesOf(run).length > 0) return <Mark kind="lost" size={14} />;
  const isSettled =
    run.status === 'failed' &&
    ((run.retriedBy ?? run.supersededBy) !== undefined || run.dismissed === true);
  return <StateMark status={isSettled ? 'cancelled' : run.status} />;
}
