/**
 * The register: an antichain of dotted writes (docs/internals/protocol.md#versions). The published form, one
 * clock over a set of payloads, is not associative and loses or revives writes (T3, `not-lattices.test.ts`).
 *
 * The order is transitive, and so the join is a lattice, as long as every writer publishes each write
 * joined with its earlier writes to that key [CR4].
 */
import { assert } from '../base/assert.ts';
import type { WriterId } from '../base/ids.ts';
import {
  countOf,
  growClock,
  joinAllClocks,
  type VectorClock,
  withCount,
} from '../clock/vector-clock.ts';
import { compareTexts } from '../text/text-order.ts';
import { EXPIRY_WRITER, LWW_WRITER, type RegisterCapsule, type RegisterWrite } from './capsule.ts';

export const isCausalWrite = (write: RegisterWrite): write is RegisterWrite & { counter: number } =>
  write.counter !== undefined;

/** Whether the write is the tombstone of expired writes. */
export const isExpiry = ({ writer }: RegisterWrite): boolean => writer === EXPIRY_WRITER;

/** The writes without the tombstone of an expiry, unless nothing else is left. */
export const withoutExpiry = (writes: readonly RegisterWrite[]): readonly RegisterWrite[] =>
  writes.length > 1 && writes.some(isExpiry) ? writes.filter((write) => !isExpiry(write)) : writes;

/**
 * Negative when `a` is older: by timestamp, then writer id, then counter. Total over the writes of
 * one key.
 */
function compareAge(a: RegisterWrite, b: RegisterWrite): number {
  if (a.timestamp !== b.timestamp) return a.timestamp - b.timestamp;
  return compareTexts(a.writer, b.writer) || (a.counter ?? 0) - (b.counter ?? 0);
}

/** Whether `older` has been replaced by `newer`, which saw it or, between LWW writes, is simply later. */
function isBelow(older: RegisterWrite, newer: RegisterWrite): boolean {
  if (isCausalWrite(older)) {
    return isCausalWrite(newer) && countOf(newer.context, older.writer) >= older.counter;
  }
  if (isCausalWrite(newer)) return countOf(newer.context, LWW_WRITER) >= older.timestamp;
  return compareAge(older, newer) < 0;
}

function isSameWrite(a: RegisterWrite, b: RegisterWrite): boolean {
  if (a === b) return true;
  if (a.writer !== b.writer || a.counter !== b.counter) return false;
  if (a.counter === undefined && a.timestamp !== b.timestamp) return false;
  assert(
    a.value === b.value,
    `writer ${a.writer} wrote two values as one write (counter ${a.counter}, timestamp ${a.timestamp})`,
  );
  return true;
}

export const registerOf = (write: RegisterWrite): RegisterCapsule => ({
  kind: 'register',
  writes: [write],
});

/** Whether a given set of writes contains `write` or has replaced it. */
type Knows = (write: RegisterWrite) => boolean;

const anyOf =
  (writes: readonly RegisterWrite[]): Knows =>
  (write) =>
    writes.some((held) => isSameWrite(held, write) || isBelow(write, held));

/** Like {@link anyOf}, with lookups in constant time. */
function indexOf(writes: readonly RegisterWrite[]): Knows {
  const causal = writes.filter(isCausalWrite);
  const byDot = new Map(causal.map((write) => [dotText(write), write]));
  const seen = joinAllClocks(causal.map(({ context }) => context));
  // There is at most one LWW write, because the later one replaces the earlier.
  const amongLww = anyOf(writes.filter((write) => !isCausalWrite(write)));
  return (write) => {
    if (!isCausalWrite(write)) {
      return countOf(seen, LWW_WRITER) >= write.timestamp || amongLww(write);
    }
    const held = byDot.get(dotText(write));
    if (held !== undefined && isSameWrite(held, write)) return true;
    return countOf(seen, write.writer) >= write.counter;
  };
}

const dotText = ({ writer, counter }: RegisterWrite): string => `${counter} ${writer}`;

/** Up to this many writes or lookups, an index costs more than it saves. */
const FEW_WRITES = 8;

const knowsOf = (writes: readonly RegisterWrite[], lookups: number): Knows =>
  Math.min(writes.length, lookups) <= FEW_WRITES ? anyOf(writes) : indexOf(writes);

/** The writes of either that no write of the other has replaced. `a` itself when `b` adds nothing. */
export function joinRegisters(a: RegisterCapsule, b: RegisterCapsule): RegisterCapsule {
  if (a === b) return a;
  const isKnown = knowsOf(a.writes, b.writes.length);
  const added = b.writes.filter((write) => !isKnown(write));
  if (added.length === 0) return a;
  const isReplaced = knowsOf(added, a.writes.length);
  const retained = a.writes.filter((held) => !isReplaced(held));
  if (retained.length === 0 && added.length === b.writes.length) return b;
  const writes = [...retained, ...added].toSorted((x, y) => compareAge(y, x));
  return { kind: 'register', writes };
}

const dotOf = (write: RegisterWrite): readonly [WriterId, number] =>
  isCausalWrite(write) ? [write.writer, write.counter] : [LWW_WRITER, write.timestamp];

/** The clock of one write: its context and its dot. */
export function clockOfWrite(write: RegisterWrite): VectorClock {
  const [writer, count] = dotOf(write);
  if (countOf(write.context, writer) >= count) return write.context;
  return withCount(write.context, writer, count);
}

/** The join of the clocks of all writes. */
export function clockOfWrites(writes: readonly RegisterWrite[]): VectorClock {
  const clock = new Map<WriterId, number>();
  for (const write of writes) {
    growClock(clock, write.context);
    const [writer, count] = dotOf(write);
    if (count > countOf(clock, writer)) clock.set(writer, count);
  }
  return clock;
}
