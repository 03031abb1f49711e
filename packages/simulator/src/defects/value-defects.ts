/**
 * Defects of what a function is given of the right version, and of what a put takes the place of.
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
import { recordParticipantsOnly } from './session-defects.ts';

/** Of the session's own writes only the last one counts, although a delete removed nothing of the others. */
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

/** What others wrote at the same time and newer by the clock hides what the session has put. */
const newestFirst = (
  _session: Pick<Session, 'writes'>,
  _key: Key,
  found: CapsuleOrAbsent,
): EncodedValue | undefined => (found === 'absent' ? undefined : valueOf(found));

/** What a session has deleted of what was merged hides nothing from it. */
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
    what: 'who has deleted a counter is given the text that others put there meanwhile',
    level: 'multi-key-causal',
    isRare: true,
    plant: withDecisions({ valueFor: forgottenDelete }),
  },
  {
    name: 'blind-puts',
    source: 'CACHE11',
    what: 'a put stands beside what its session has read',
    level: 'single-key-causal',
    plant: withDecisions({ recordRead: recordParticipantsOnly }),
  },
];
