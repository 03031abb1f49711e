/** The taps of a round in stacks, and which of those the wall has room for. Pure. */
import type { Tap } from '@stormglass/contract';

export interface Stack {
  /** `read`: its taps read the same stock. `unknown`: no trace says what they read. */
  readonly kind: 'read' | 'unknown' | 'failed';
  /** Stays the same while the stack grows. */
  readonly id: string;
  /** A counted tap comes first. */
  readonly taps: readonly Tap[];
}

function kindOf({ status, read }: Tap): Stack['kind'] {
  if (status === 'failed') return 'failed';
  return read === undefined ? 'unknown' : 'read';
}

export const stackIdOf = (tap: Tap): string => String(tap.read ?? kindOf(tap));

/** The fullest stock first. Waiting taps are in no stack. */
export function stacksOf(taps: readonly Tap[]): readonly Stack[] {
  const ended = taps
    .filter(({ status }) => status !== 'waiting')
    .toSorted(
      (a, b) =>
        (b.read ?? Number.MIN_SAFE_INTEGER) - (a.read ?? Number.MIN_SAFE_INTEGER) ||
        Number(b.status === 'counted') - Number(a.status === 'counted'),
    );
  return [...Map.groupBy(ended, stackIdOf)].map(([id, own]) => ({
    kind: kindOf(own[0] ?? { status: 'failed' }),
    id,
    taps: own,
  }));
}

/** The newest stack with a lost update, since the headline is about those. Otherwise the newest one. */
export const leadingOf = (stacks: readonly Stack[]): Stack | undefined =>
  stacks.findLast(({ taps }) => taps.some(({ status }) => status === 'lost')) ??
  stacks.findLast(({ kind }) => kind === 'read') ??
  stacks[0];

/** The columns of names that the store's floor has, with the lost names in one of them. */
const COLUMNS = 10;
const COLUMN_NAMES = 3;
/** A stack's heading is wider than one column. */
const STACK_COLUMNS_MIN = 1.6;
/** Lone taps stand in two rows. */
const LONE_MAX = 12;

/** The newest stacks that fit, with the chosen one. */
export function fittingOf(stacks: readonly Stack[], chosen: Stack | undefined): readonly Stack[] {
  const areLone = stacks.every(({ taps }) => taps.length === 1);
  const kept = new Set<Stack>();
  let room = areLone ? LONE_MAX : COLUMNS;
  for (const stack of new Set([...(chosen ? [chosen] : []), ...stacks.toReversed()])) {
    room -= areLone
      ? 1
      : Math.max(STACK_COLUMNS_MIN, Math.ceil((stack.taps.length - 1) / COLUMN_NAMES));
    if (kept.size > 0 && room < 0) break;
    kept.add(stack);
  }
  return stacks.filter((stack) => kept.has(stack));
}

/** The counted tap and a lost one, of another worker if possible. A lone tap follows the one before. */
export function comparedIn(stacks: readonly Stack[], stack: Stack): readonly Tap[] {
  const [first, ...rest] = stack.kind === 'read' ? stack.taps : [];
  if (first === undefined) return [];
  const second = rest.find(({ worker }) => worker !== first.worker) ?? rest[0];
  if (second !== undefined) return [first, second];
  const before = stacks[stacks.indexOf(stack) - 1]?.taps[0];
  return before?.status === 'counted' && before.wrote === first.read ? [before, first] : [first];
}
