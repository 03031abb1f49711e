/** The taps of a round in stacks, and how the wall lays those out. Pure. */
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

/** The fullest stock first. Waiting taps are in no stack. */
export function stacksOf(taps: readonly Tap[]): readonly Stack[] {
  const stacks = new Map<string, Stack>();
  const ended = taps
    .filter(({ status }) => status !== 'waiting')
    .toSorted(
      (a, b) =>
        (b.read ?? Number.MIN_SAFE_INTEGER) - (a.read ?? Number.MIN_SAFE_INTEGER) ||
        Number(b.status === 'counted') - Number(a.status === 'counted'),
    );
  for (const tap of ended) {
    const kind = kindOf(tap);
    const id = String(tap.read ?? kind);
    stacks.set(id, { kind, id, taps: [...(stacks.get(id)?.taps ?? []), tap] });
  }
  return [...stacks.values()];
}

const PEOPLE_SHOWN_MAX = 40;
const COLUMNS = 8;
/** Names in a column, below the stack's heading. */
const ROOMY_NAMES = 4;
const DENSE_NAMES = 9;

export interface PlacedStack extends Stack {
  readonly columns: number;
  /** With the heading. */
  readonly rows: number;
}

export interface Layout {
  /** The type is smaller, and short stacks share a column. */
  readonly isDense: boolean;
  readonly rows: number;
  readonly stacks: readonly PlacedStack[];
}

function place(stack: Stack, namesMax: number): PlacedStack {
  const columns = Math.ceil(stack.taps.length / namesMax);
  return { ...stack, columns, rows: Math.ceil(stack.taps.length / columns) + 1 };
}

/** The largest that fit the wall's columns. Among equal ones, the latest. */
function largestOf(stacks: readonly PlacedStack[]): readonly PlacedStack[] {
  const kept = new Set<PlacedStack>();
  let room = COLUMNS;
  for (const stack of stacks.toSorted((a, b) => a.taps.length - b.taps.length).toReversed()) {
    room -= stack.columns / Math.floor((DENSE_NAMES + 1) / stack.rows);
    if (kept.size > 0 && room < -0.01) break;
    kept.add(stack);
  }
  return stacks.filter((stack) => kept.has(stack));
}

export function layoutOf(stacks: readonly Stack[]): Layout {
  const roomy = stacks.map((stack) => ({ ...place(stack, ROOMY_NAMES), rows: ROOMY_NAMES + 1 }));
  if (roomy.reduce((sum, { columns }) => sum + columns, 0) <= COLUMNS)
    return { isDense: false, rows: ROOMY_NAMES + 1, stacks: roomy };
  const dense = stacks.map((stack) => place(stack, DENSE_NAMES));
  const people = stacks.reduce((sum, { taps }) => sum + taps.length, 0);
  return {
    isDense: true,
    rows: DENSE_NAMES + 1,
    stacks: people > PEOPLE_SHOWN_MAX ? largestOf(dense) : dense,
  };
}

const COMPARED_MAX = 3;

/** The taps whose vectors explain a stack: its first ones, or a lone tap with the lone ones before it. */
export function comparedIn(stacks: readonly Stack[], stack: Stack): readonly Tap[] {
  if (stack.taps.length > 1) return stack.taps.slice(0, COMPARED_MAX);
  const until = stacks.slice(0, stacks.findIndex(({ id }) => id === stack.id) + 1);
  const lone = until.slice(until.findLastIndex(({ taps }) => taps.length > 1) + 1);
  return lone.slice(-COMPARED_MAX).flatMap(({ taps }) => taps);
}
