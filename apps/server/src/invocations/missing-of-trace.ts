/**
 * Why a trace does not have all events of its invocation: an empty one must not look like a run in
 * which nothing happened.
 */
import type { EventKind } from '@stormglass/contract';
import type { RunRecord } from '../history/run-record.ts';

const UNTRACED = 'It ran with "trace": "off".';
const NONE_LEFT = 'The server no longer has the events of this run.';
const FIRST_GONE = 'The server no longer has the first events of this run.';
const ON_THEIR_WAY = 'The last events are still on their way. Ask again in a moment.';
const CUT_OFF = 'The server ended before it had written the last events of this run.';
const LEFT_OUT =
  'Some events were left out, because more happened at once than the server could write down.';

export interface TraceFacts {
  /** Of the events that are there, in order. */
  readonly kinds: readonly EventKind[];
  readonly nodes: number;
  readonly isOfThisStart: boolean;
}

export function missingOfTrace(
  { isTraced, status, attempts }: RunRecord,
  { kinds, nodes, isOfThisStart }: TraceFacts,
): string | undefined {
  if (!isTraced) return UNTRACED;
  if (attempts === 0) return 'It ended before anything ran.';
  if (kinds.length === 0) return status === 'running' ? undefined : NONE_LEFT;
  if (kinds[0] !== 'invocation.started') return FIRST_GONE;
  if (status !== 'running' && !kinds.includes('invocation.finished'))
    return isOfThisStart ? ON_THEIR_WAY : CUT_OFF;
  const ends = kinds.filter((kind) => kind === 'function.finished').length;
  return status === 'succeeded' && ends < nodes ? LEFT_OUT : undefined;
}
