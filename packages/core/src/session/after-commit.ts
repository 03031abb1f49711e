/**
 * The session with which a run continues after `cloud.commit()`.
 */
import { groundsOf } from './watched-keys.ts';
import { levelTraits } from '../base/consistency-level.ts';
import { seenByKey, startSession } from './session-steps.ts';
import { contextForToken } from './session-token.ts';
import type { Session } from './session.ts';

/**
 * Like the next segment of a run, the new session continues the committed session, and sees its writes at
 * every level. It has nothing to validate, and is not bound to repeat earlier reads.
 */
export function sessionAfterCommit(session: Session): Session {
  const { invocation, attempt, level, participants, watched, receipts } = session;
  const token = { causalContext: contextForToken(session), seen: seenByKey(session) };
  // Read fresh values, because a stale read would fail validation and the run can no longer restart.
  const isFresh = session.isFresh === true || levelTraits[level].validatesAll;
  return {
    ...startSession({ invocation, attempt, level, token, isTokenBinding: true }),
    participants,
    ...(watched && { watched }),
    ...(session.grounds && { grounds: groundsOf(session) }),
    ...(receipts && { receipts }),
    ...(isFresh && { isFresh }),
  };
}
