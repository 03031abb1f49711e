/**
 * The rows of a cluster on an engine: its machines, the storage nodes that each holds, and what has just
 * moved. Pure.
 */
import type { ClusterStatus, MachineStatus } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';
import type { WorkerRow } from './worker-rows.ts';

type StorageStatus = ClusterStatus['storage'][number];

export interface NodeTile extends Pick<StorageStatus, 'id' | 'keys' | 'bytes'> {
  /** The machine from which it has just come. */
  readonly from: string | undefined;
}

export interface MachineRow extends Pick<
  MachineStatus,
  'id' | 'address' | 'isController' | 'busy'
> {
  readonly state: MachineStatus['state'] | 'silent' | 'killed';
  readonly workers: readonly WorkerRow[];
  readonly nodes: readonly NodeTile[];
}

export const STATE_WORDS: Readonly<Record<MachineRow['state'], string | undefined>> = {
  ready: undefined,
  joining: 'joining',
  draining: 'stopping',
  silent: 'no answer',
  killed: 'killed',
};

/** The moves that the page has seen. They come from the polled status, so they outlast a controller. */
export interface Moves {
  readonly status: ClusterStatus | undefined;
  /** Storage node → its last holder, even while nobody holds it. */
  readonly holders: ReadonlyMap<string, Pick<StorageStatus, 'machine' | 'term'>>;
  /** Storage node → the holder before, for the nodes of the latest series of moves. */
  readonly from: ReadonlyMap<string, string>;
  /** The machines that have gone during that series. */
  readonly gone: readonly string[];
  readonly atMs: number;
}

export const NO_MOVES: Moves = {
  status: undefined,
  holders: new Map(),
  from: new Map(),
  gone: [],
  atMs: -Infinity,
};

/** How long moves stay marked. Moves that follow within this time belong to the same series. */
export const MOVES_SHOWN_MS = 8_000;

const phaseOf = ({ id, state, isSilent }: MachineStatus): string =>
  `${id} ${state === 'draining' || isSilent === true ? 'going' : 'staying'}`;

export function movesAfter(before: Moves, status: ClusterStatus, nowMs: number): Moves {
  const holders = new Map(before.holders);
  const moved = status.storage.flatMap(({ id, machine, term }) => {
    if (machine === undefined) return [];
    const last = holders.get(id);
    holders.set(id, { machine, term });
    return last?.machine === undefined || last.term === term ? [] : [[id, last.machine] as const];
  });
  const gone = (before.status?.machines ?? [])
    .filter(
      ({ id, state }) =>
        state !== 'joining' && status.machines?.every((machine) => machine.id !== id),
    )
    .map(({ id }) => id);
  const known = new Set(before.status?.machines?.map(phaseOf));
  // A machine that comes, stops or falls silent begins a new series.
  const hasNewCause = status.machines?.some((machine) => !known.has(phaseOf(machine))) === true;
  const series = nowMs - before.atMs < MOVES_SHOWN_MS && !hasNewCause ? before : NO_MOVES;
  return {
    status,
    holders,
    from: new Map([...series.from, ...moved]),
    gone: [...new Set([...series.gone, ...gone])],
    atMs: moved.length + gone.length > 0 ? nowMs : before.atMs,
  };
}

/** A machine that this page has killed. If it was the controller, no status will say so for seconds. */
export interface Killed {
  readonly machine: string;
  readonly epoch: number | undefined;
}

function tilesOf({ status, from }: Moves, holder: string | undefined): readonly NodeTile[] {
  return (status?.storage ?? [])
    .filter(({ machine }) => machine === holder)
    .map(({ id, keys, bytes }) => ({ id, keys, bytes, from: from.get(id) }));
}

export const unheldNodesOf = (moves: Moves): readonly NodeTile[] => tilesOf(moves, undefined);

export function machineRowsOf(
  moves: Moves,
  workers: readonly WorkerRow[],
  killed?: Killed,
): readonly MachineRow[] {
  const { status } = moves;
  const homes = new Map(status?.workers.map(({ id, machine }) => [id, machine]));
  return (status?.machines ?? []).map(({ id, address, isController, busy, state, isSilent }) => {
    const isKilled = killed?.machine === id && killed.epoch === status?.epoch;
    const reported = isSilent === true ? 'silent' : state;
    return {
      ...{ id, address, isController, busy },
      state: isKilled ? 'killed' : reported,
      workers: isKilled ? [] : workers.filter((worker) => homes.get(worker.id) === id),
      nodes: tilesOf(moves, id),
    };
  });
}

const NAMES_MAX = 3;
const listFormat = new Intl.ListFormat('en');

function namesText(ids: readonly (string | undefined)[]): string {
  const names = [...new Set(ids)].filter((id) => id !== undefined);
  return names.length > NAMES_MAX
    ? countText(names.length, 'machine')
    : listFormat.format(names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })));
}

/** The news of the machines; empty while the cluster is calm. */
export function movesText(moves: Moves, rows: readonly MachineRow[]): string {
  const dead = rows.filter(({ state }) => state === 'silent' || state === 'killed');
  const waiting = dead.flatMap(({ nodes }) => nodes).length;
  if (waiting > 0) {
    const names = namesText(dead.map(({ id }) => id));
    return `No answer from ${names}. ${countText(waiting, 'storage node')} will move when the lease has run out.`;
  }
  // A new process may have taken the number of one that has gone.
  const gone = moves.gone.filter((id) => rows.every((row) => row.id !== id));
  const arrived = rows.filter(({ nodes }) => nodes.some(({ from }) => from !== undefined));
  return [
    gone.length > 0 && `${namesText(gone)} ${gone.length === 1 ? 'is' : 'are'} gone.`,
    arrived.length > 0 &&
      `${countText(moves.from.size, 'storage node')} moved to ${namesText(arrived.map(({ id }) => id))}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

export function engineText({
  kind,
  version,
  standbys,
  saveMs,
}: NonNullable<ClusterStatus['engine']>): string {
  const [number] = version.split(' ');
  return [
    `${kind === 'postgres' ? 'PostgreSQL' : kind} ${number}`,
    standbys === 0 ? 'no standby' : countText(standbys, 'standby'),
    ...(saveMs > 0 ? [`${saveMs.toFixed(saveMs < 10 ? 1 : 0)} ms a save`] : []),
  ].join(' · ');
}
