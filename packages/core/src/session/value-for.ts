/**
 * Picks the value that a session receives from a capsule. The session's own write wins over concurrent
 * siblings, even those with later timestamps.
 */
import type { EncodedValue, Key } from '../base/ids.ts';
import { covers } from '../clock/vector-clock.ts';
import { isDeleted, valueOf } from '../lattice/capsule-view.ts';
import type {
  CapsuleOrAbsent,
  MergedCapsule,
  RegisterCapsule,
  RegisterWrite,
} from '../lattice/capsule.ts';
import { partOf } from '../lattice/kinds.ts';
import type { Session } from './session.ts';

/** Undefined where the key has no value, or where the session's last write deleted it. */
export function valueFor(
  { writes }: Pick<Session, 'writes'>,
  key: Key,
  found: CapsuleOrAbsent,
): EncodedValue | undefined {
  if (found === 'absent') return undefined;
  const own = writes.get(key);
  if (found.kind !== 'register' || own === undefined) return valueOf(found);
  // The session's merge may carry register tombstones from earlier deletes; those are not its last write.
  if (own.kind !== 'register') return isDeletedBeside(found, own) ? undefined : valueOf(found);
  const there = own.writes.filter((candidate) =>
    found.writes.some((write) => isSame(write, candidate)),
  );
  // One branch may have deleted the key while another put it: the value wins over the tombstone.
  const last = there.find(({ value }) => value !== null) ?? there[0];
  return last === undefined ? valueOf(found) : (last.value ?? undefined);
}

/**
 * Whether the session's delete of a counter, set, map or max hides the register's value. It does not if a
 * later delete superseded it, or if the value was written after it, causally or by LWW timestamp.
 */
function isDeletedBeside(found: RegisterCapsule, own: MergedCapsule): boolean {
  if (!isDeleted(own)) return false;
  const deleted = partOf(found, own.kind);
  if (deleted === undefined || deleted.kind === 'register' || deleted.epoch !== own.epoch) {
    return false;
  }
  return !found.writes.some(({ counter, timestamp, context }) =>
    counter === undefined ? timestamp > own.epoch : covers(context, own.clock),
  );
}

const isSame = (a: RegisterWrite, b: RegisterWrite): boolean =>
  a.writer === b.writer && a.counter === b.counter && a.timestamp === b.timestamp;

/** When the value of {@link valueFor} expires, in milliseconds since 1970; `undefined` if it does not. */
export function expiryFor(
  { writes }: Pick<Session, 'writes'>,
  key: Key,
  found: CapsuleOrAbsent,
): number | undefined {
  if (found === 'absent' || found.kind !== 'register') return undefined;
  const own = writes.get(key);
  const there = own?.kind === 'register' ? own.writes : [];
  const mine = there.filter((one) => found.writes.some((write) => isSame(write, one)));
  return (mine.length > 0 ? mine : found.writes).find(({ value }) => value !== null)?.expiresAtMs;
}
