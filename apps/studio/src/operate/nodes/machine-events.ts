/** The changes of the machines as the Nodes page tells them, and the lanes that show them. Pure. */
import type { ClusterChange, Outage } from '@stormglass/contract';
import { silenceOf } from '../dashboard/outages.ts';
import type { Period } from '../dashboard/time-axis.ts';
import { countText } from '../../base/text/format-amount.ts';

const WORDS = {
  'machine-joined': 'joined',
  'machine-left': 'left',
  'machine-lost': 'was lost',
  'controller-moved': 'became the controller',
  'storage-moved': 'took',
  compacted: 'was compacted',
} as const;

type Change = keyof typeof WORDS;

const isShown = (change: string): change is Change => Object.hasOwn(WORDS, change);

export interface MachineEvent {
  readonly id: string;
  readonly atMs: number;
  readonly change: Change;
  /** Absent if it happened to the whole cluster. */
  readonly machine: string | undefined;
  readonly epoch: number | undefined;
  /** The storage nodes that the machine took. */
  readonly nodes: readonly string[];
}

/** Nodes move one by one. Those that reach a machine within this time are shown as one move. */
const MOVE_MS = 3_000;

/** Oldest first. */
export function machineEventsOf(changes: readonly ClusterChange[]): readonly MachineEvent[] {
  const all: MachineEvent[] = [];
  for (const record of changes) {
    const { change, epoch } = record;
    if (!isShown(change)) continue;
    const [id, atMs] = [`${record.at} ${change} ${record.id}`, Date.parse(record.at)];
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

export const predicateOf = ({ change, nodes }: MachineEvent): string =>
  change === 'storage-moved' ? `took ${countText(nodes.length, 'storage node')}` : WORDS[change];

export const machineEventText = (event: MachineEvent): string =>
  `${event.machine ?? 'The store'} ${predicateOf(event)}`;

const isEnd = ({ change }: MachineEvent): boolean =>
  change === 'machine-left' || change === 'machine-lost';

/** The latest coming or going with the moves that it caused, or `undefined` if there was none. */
export function latestChangeText(events: readonly MachineEvent[]): string | undefined {
  const at = events.findLastIndex((event) => isEnd(event) || event.change === 'machine-joined');
  const cause = events[at];
  if (cause === undefined) return undefined;
  const moved = new Set(events.slice(at).flatMap(({ nodes }) => nodes)).size;
  return `${machineEventText(cause)}${moved > 0 ? `, and ${countText(moved, 'storage node')} moved` : ''}`;
}

/** For this long an outage is the page's headline. */
const HEADLINE_MS = 600_000;

/** The latest outage, unless it is old, or somebody has stopped a machine or compacted the store since. */
export function recentOutageOf(
  outages: readonly Outage[],
  events: readonly MachineEvent[],
  nowMs: number,
): Outage | undefined {
  const last = outages.at(-1);
  if (last === undefined) return undefined;
  const { toMs } = silenceOf(last, nowMs);
  const isOutdated = events.some(
    ({ change, atMs }) => atMs > toMs && (change === 'machine-left' || change === 'compacted'),
  );
  return isOutdated || nowMs - toMs > HEADLINE_MS ? undefined : last;
}

export interface Lane {
  readonly machine: string;
  /** The times in which it served. A new process may take the number of one that has gone. */
  readonly lives: readonly Period[];
  /** The times in which it was still a member, but gave no sign of life. */
  readonly silences: readonly (Period & { readonly isOver: boolean })[];
  readonly events: readonly MachineEvent[];
}

/** A life ends where a silence begins. The first one may have begun before all that is known. */
function livesOf(own: readonly MachineEvent[], silences: readonly Period[], isMember: boolean) {
  const turns = own.filter((one) => isEnd(one) || one.change === 'machine-joined');
  const lives: Period[] = [];
  let fromMs = turns[0]?.change === 'machine-joined' ? undefined : -Infinity;
  for (const turn of turns) {
    if (isEnd(turn) && fromMs !== undefined) lives.push({ fromMs, toMs: turn.atMs });
    fromMs = isEnd(turn) ? undefined : (fromMs ?? turn.atMs);
  }
  if (fromMs !== undefined && (isMember || own.length > 0 || silences.length > 0))
    lives.push({ fromMs, toMs: Infinity });
  return lives.map(({ fromMs: sinceMs, toMs }) => ({
    fromMs: sinceMs,
    toMs: Math.min(
      toMs,
      ...silences.map((silence) => silence.fromMs).filter((atMs) => atMs >= sinceMs),
    ),
  }));
}

interface Past {
  /** All that are known, since a lane begins with what happened before the period. */
  readonly events: readonly MachineEvent[];
  /** The outages in the period. */
  readonly outages: readonly Outage[];
  readonly members: readonly string[];
  readonly nowMs: number;
}

export function lanesOf({ events, outages, members, nowMs }: Past, period: Period): Lane[] {
  const shown = events.filter(({ atMs }) => atMs >= period.fromMs && atMs <= period.toMs);
  const named = [...events, ...outages].flatMap(({ machine }) => machine ?? []);
  return [...new Set([...members, ...named])]
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((machine) => {
      const silences = outages
        .filter((outage) => outage.machine === machine)
        .map(({ silentAt, lostAt }) => ({
          fromMs: Date.parse(silentAt),
          toMs: lostAt === undefined ? nowMs : Date.parse(lostAt),
          isOver: lostAt !== undefined,
        }));
      const own = events.filter((event) => event.machine === machine);
      const whole = livesOf(own, silences, members.includes(machine));
      const isThere = ({ atMs, machine: other }: MachineEvent) =>
        other === undefined
          ? whole.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)
          : other === machine;
      const lives = whole
        .map(({ fromMs, toMs }) => ({
          fromMs: Math.max(fromMs, period.fromMs),
          toMs: Math.min(toMs, nowMs, period.toMs),
        }))
        .filter(({ fromMs, toMs }) => fromMs < toMs);
      return { machine, lives, silences, events: shown.filter(isThere) };
    })
    .filter((lane) => lane.lives.length + lane.silences.length + lane.events.length > 0);
}

/** The text alternative of the lanes. */
export const lanesText = (lanes: readonly Lane[]): string =>
  lanes
    .map(({ machine, events, silences }) => {
      const isSilent = silences.some(({ isOver }) => !isOver);
      const words = [...events.map(predicateOf), ...(isSilent ? ['is silent'] : [])];
      return `${machine} ${words.join(', ') || 'served all the time'}.`;
    })
    .join(' ');
