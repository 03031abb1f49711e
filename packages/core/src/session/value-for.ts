/**
 * The one value that a session is given of a key. A version that is served to it may hold what others
 * wrote at the same time, and newer by the clock: its own write still comes first.
 */
import type { EncodedValue, Key } from '../base/ids.ts';
import { covers } from '../clock/vector-clock.ts';
import { isDeleted, valueOf } from '../lattice/capsule-view.ts';
import type {
  Capsule,
  CapsuleOrAbsent,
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
  // What was merged comes with what had been deleted before, mostly by others: that is not what it did last.
  if (own.kind !== 'register') return isDeletedBeside(found, own) ? undefined : valueOf(found);
  const there = own.writes.filter((one) => found.writes.some((write) => isSame(write, one)));
  // One branch may have deleted what another has put: a value beside a deletion is visible.
  const last = there.find(({ value }) => value !== null) ?? there[0];
  return last === undefined ? valueOf(found) : (last.value ?? undefined);
}

type MergedCapsule = Exclude<Capsule, RegisterCapsule>;

/**
 * Whether the session's delete of what was merged stands beside this text. It does not where a later delete
 * has taken it along, nor where the text was written with it in sight or, at `lww`, after it.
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
