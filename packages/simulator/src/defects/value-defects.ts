/**
 * Defects in the value returned from a correct version.
 */
import {
  type CapsuleOrAbsent,
  type EncodedValue,
  type Key,
  type Session,
  valueFor,
  valueOf,
} from '@stormglass/core';
import { type Defect, withDecisions } from './defect.ts';

/** Only one of the session's own writes counts, so one branch's delete hides another's put. */
function lastWriteAlone(
  session: Pick<Session, 'writes'>,
  key: Key,
  found: CapsuleOrAbsent,
): EncodedValue | undefined {
  const own = session.writes.get(key);
  if (found === 'absent' || found.kind !== 'register' || own?.kind !== 'register') {
    return valueFor(session, key, found);
  }
  const [last] = own.writes;
  const isThere = found.writes.some(
    ({ writer, counter, timestamp }) =>
      writer === last?.writer && counter === last.counter && timestamp === last.timestamp,
  );
  return isThere ? (last?.value ?? undefined) : valueOf(found);
}

/** A concurrent write with a later timestamp hides the session's own put. */
const newestFirst = (
  _session: Pick<Session, 'writes'>,
  _key: Key,
  found: CapsuleOrAbsent,
): EncodedValue | undefined => (found === 'absent' ? undefined : valueOf(found));

/** A session's delete of a merged value is ignored by its own reads. */
function forgottenDelete(
  session: Pick<Session, 'writes'>,
  key: Key,
  found: CapsuleOrAbsent,
): EncodedValue | undefined {
  const own = session.writes.get(key);
  const isText = own === undefined || own.kind === 'register';
  return isText || found === 'absent' ? valueFor(session, key, found) : valueOf(found);
}

export const valueDefects: readonly Defect[] = [
  {
    name: 'last-write-alone',
    source: 'SES1',
    what: 'what one branch deleted hides what another one put',
    level: 'causal',
    plant: withDecisions({ valueFor: lastWriteAlone }),
  },
  {
    name: 'newest-first',
    source: 'SES1',
    what: 'a newer write of another hides what the session has put',
    level: 'causal',
    plant: withDecisions({ valueFor: newestFirst }),
  },
  {
    name: 'forgotten-delete',
    source: 'SES1',
    what: 'a session that deleted a counter reads text that others put there meanwhile',
    level: 'multi-key-causal',
    isRare: true,
    plant: withDecisions({ valueFor: forgottenDelete }),
  },
];
