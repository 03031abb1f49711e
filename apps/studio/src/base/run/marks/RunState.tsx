/** The shape of a run's state in a list. A run that did harm has no green tick, although it succeeded. */
import type { InvocationStatus } from '@stormglass/contract';
import { anomaliesOf } from '../../text/run-texts.ts';
import { Mark } from './Mark.tsx';
import { StateMark } from './StateMark.tsx';

export const RunState = (run: Pick<InvocationStatus, 'status' | 'marks'>) =>
  anomaliesOf(run).length > 0 ? <Mark kind="lost" size={14} /> : <StateMark status={run.status} />;
