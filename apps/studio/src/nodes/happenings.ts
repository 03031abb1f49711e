/** The changes of the machines as the Nodes page tells them, and the lanes that show them. Pure. */
import type { DatedEvent } from '../backend/backend.ts';
import { type Period, type TimeAxis, xOf } from '../dashboard/time-axis.ts';
import { countText } from '../text/format-amount.ts';

const WORDS = {
  'machine-joined': 'joined',
  'machine-left': 'left',
  'machine-lost': 'was lost',
  'controller-moved': 'became the controller',
  'storage-moved': 'took',
  compacted: 'was compacted',
} as const;

type Change = keyof typeof WORDS;

const isTold = (change: string): change is Change => Object.hasOwn(WORDS, change);

export interface Happening {
  readonly id: string;
  readonly atMs: number;
  readonly change: Change;
  /** Absent if it happened to the whole cluster. */
  readonly machine: string | undefined;
  readonly epoch: number | undefined;
  /** The storage nodes that the machine took. */
  readonly nodes: readonly string[];
}

export const isHappening = ({ record }: DatedEvent): boolean =>
  record.kind === 'cluster.changed' && isTold(record.change);

/** Nodes move one by one. Those that reach a machine within this time are told as one move. */
const MOVE_MS = 3_000;

/** Oldest first. */
export function happeningsOf(events: readonly DatedEvent[]): readonly Happening[] {
  const all: Happening[] = [];
  for (const { id, atMs, record } of events) {
    if (record.kind !== 'cluster.changed' || !isTold(record.change)) continue;
    const { change, epoch } = record;
    const machine = change === 'compacted' ? undefined : record.machine;
    const nodes = change === 'storage-moved' ? [record.id] : [];
    const at = all.findLastIndex((one) => one.machine === machine && one.change === change);
    const move = all[at];
    if (nodes.length > 0 && move !== undefined && atMs - move.atMs < MOVE_MS)
      all[at] = { ...move, nodes: [...new Set([...move.nodes, ...nodes])] };
    else all.push({ id, atMs, change, machine, epoch, nodes });
  }
  return all;
}

const predicateOf = ({ change, nodes }: Happening): string =>
  change === 'storage-moved' ? `took ${countText(nodes.length, 'storage node')}` : WORDS[change];

export const happeningText = (happening: Happening): string =>
  `${happening.machine ?? 'The store'} ${predicateOf(happening)}`;

const isEnd = ({ change }: Happening): boolean =>
  change === 'machine-left' || change === 'machine-lost';

/** The latest coming or going with the moves that it caused, or `undefined` if there was none. */
export function newsOf(happenings: readonly Happening[]): string | undefined {
  const at = happenings.findLastIndex((one) => isEnd(one) || one.change === 'machine-joined');
  const cause = happenings[at];
  if (cause === undefined) return undefined;
  const moved = new Set(happenings.slice(at).flatMap(({ nodes }) => nodes)).size;
  return `${happeningText(cause)}${moved > 0 ? `, and ${countText(moved, 'storage node')} moved` : ''}`;
}

export interface Lane {
  readonly machine: string;
  /** The times in which it was a member. A new process may take the number of one that has gone. */
  readonly lives: readonly Period[];
  readonly happenings: readonly Happening[];
}

function livesOf(own: readonly Happening[], isMember: boolean, period: Period): readonly Period[] {
  const turns = own.filter((one) => isEnd(one) || one.change === 'machine-joined');
  const lives: Period[] = [];
  let fromMs = turns[0]?.change === 'machine-joined' ? undefined : period.fromMs;
  for (const turn of turns) {
    if (isEnd(turn) && fromMs !== undefined) lives.push({ fromMs, toMs: turn.atMs });
    fromMs = isEnd(turn) ? undefined : (fromMs ?? turn.atMs);
  }
  if (fromMs === undefined) return lives;
  // The end of a machine may have been in the log of a controller that is gone.
  return [...lives, { fromMs, toMs: isMember ? period.toMs : (own.at(-1)?.atMs ?? fromMs) }];
}

/** @param happenings those of the period */
export function lanesOf(
  happenings: readonly Happening[],
  members: readonly string[],
  period: Period,
): readonly Lane[] {
  return [...new Set([...members, ...happenings.flatMap(({ machine }) => machine ?? [])])]
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((machine) => {
      const own = happenings.filter((one) => one.machine === machine);
      const lives = livesOf(own, members.includes(machine), period);
      const isThere = ({ atMs, machine: other }: Happening) =>
        other === undefined
          ? lives.some(
              ({ fromMs, toMs }) => fromMs <= atMs && (atMs <= toMs || toMs === period.toMs),
            )
          : other === machine;
      return { machine, lives, happenings: happenings.filter(isThere) };
    });
}

/** The text alternative of the lanes. */
export const lanesText = (lanes: readonly Lane[]): string =>
  lanes
    .map(
      ({ machine, happenings }) =>
        `${machine} ${happenings.map(predicateOf).join(', ') || 'served all the time'}.`,
    )
    .join(' ');

const CHARACTER_WIDTH = 8;
const SAME_PLACE = 12;

/** The words over a lane's marks. Where room is short the newer ones win; the list has them all. */
export function labelsOf({ happenings }: Lane, axis: TimeAxis) {
  const groups: { x: number; words: string[] }[] = [];
  for (const happening of happenings) {
    const [x, group] = [xOf(axis, happening.atMs), groups.at(-1)];
    if (group !== undefined && x - group.x < SAME_PLACE) group.words.push(predicateOf(happening));
    else groups.push({ x, words: [predicateOf(happening)] });
  }
  let end = axis.right;
  return groups.toReversed().flatMap(({ x, words }) => {
    const startOf = (text: string) => Math.min(x, end - text.length * CHARACTER_WIDTH);
    // Words that reach back over an earlier mark would be read as that one's, so then the first has to do.
    const earlier = groups.findLast((group) => group.x < x)?.x ?? axis.left;
    const text = startOf(words.join(', ')) >= earlier ? words.join(', ') : (words[0] ?? '');
    if (startOf(text) < axis.left || x > end) return [];
    const start = startOf(text);
    end = start - SAME_PLACE;
    return [{ x: start, text }];
  });
}
