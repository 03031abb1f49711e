import { type ClusterStatus, emptyClusterView, type MachineStatus } from '@stormglass/contract';
import { expect, test } from 'vitest';
import {
  engineText,
  machineRowsOf,
  MOVES_SHOWN_MS,
  type Moves,
  movesAfter,
  movesText,
  NO_MOVES,
  unheldNodesOf,
} from './machine-rows.ts';
import { workerRowsOf } from './worker-rows.ts';

const cache = { keys: 0, bytes: 0, pinned: 0, hits: 0, misses: 0, upstream: 0 };

/** @param holders for s1, s2 and so on: `m1.4` is m1 in the term 4, and `-` is nobody */
function statusOf(
  ids: readonly string[],
  holders: string,
  more: Record<string, Partial<MachineStatus>> = {},
): ClusterStatus {
  return {
    ...{ startedAt: '2026-11-23T10:00:00Z', epoch: 1, spares: [], schedulers: [] },
    machines: ids.map((id) => ({
      id,
      state: 'ready',
      isController: false,
      release: '1',
      busy: 0,
      ...more[id],
    })),
    workers: ids.map((machine) => ({
      ...{ id: `w${16 * Number(machine.slice(1)) - 15}`, machine, pid: 1, incarnation: 1 },
      ...{ state: 'running', jailed: true, thread: 'free', executors: [], cache },
    })),
    storage: holders.split(' ').map((holder, at) => {
      const [machine, term] = holder.split('.');
      const held = term === undefined ? {} : { machine, term: Number(term) };
      return { id: `s${at + 1}`, ...held, ringShare: 0.25, keys: 1, bytes: 1, tier: 'disk' };
    }),
  };
}

const ALL = ['m1', 'm2', 'm3'];
const calm = movesAfter(NO_MOVES, statusOf(ALL, 'm1.1 m2.1 m2.1 m3.1'), 0);
const textOf = (moves: Moves): string => movesText(moves, machineRowsOf(moves, []));
const marked = (moves: Moves): string[] =>
  machineRowsOf(moves, []).flatMap(({ id, nodes }) =>
    nodes.flatMap((node) => (node.from === undefined ? [] : `${node.id} ${node.from} → ${id}`)),
  );

test('each machine has its workers and storage nodes, and nothing is marked at first', () => {
  const rows = machineRowsOf(calm, workerRowsOf(calm.status, emptyClusterView));
  expect(rows[1]).toMatchObject({
    id: 'm2',
    workers: [{ id: 'w17' }],
    nodes: [{ id: 's2' }, { id: 's3' }],
  });
  expect([marked(calm), textOf(calm)]).toEqual([[], '']);
});

test('the nodes of a lost machine wait, move, and stay marked for a while', () => {
  const silent = movesAfter(
    calm,
    statusOf(ALL, 'm1.1 m2.1 m2.1 m3.1', { m2: { isSilent: true } }),
    1_000,
  );
  expect(textOf(silent)).toBe(
    'No answer from m2. 2 storage nodes will move when the lease has run out.',
  );
  const half = movesAfter(silent, statusOf(['m1', 'm3'], 'm1.1 m1.2 - m3.1'), 4_000);
  expect(unheldNodesOf(half)).toMatchObject([{ id: 's3' }]);
  const after = statusOf(['m1', 'm3'], 'm1.1 m1.2 m3.2 m3.1');
  const moved = movesAfter(half, after, 5_000);
  expect(marked(moved)).toEqual(['s2 m2 → m1', 's3 m2 → m3']);
  expect(textOf(moved)).toBe('m2 is gone. 2 storage nodes moved to m1 and m3.');
  expect(marked(movesAfter(moved, after, 4_999 + MOVES_SHOWN_MS))).toHaveLength(2);
  const replaced = movesAfter(moved, statusOf(ALL, 'm1.1 m1.2 m3.2 m2.2'), 6_000);
  expect(textOf(replaced)).toBe('1 storage node moved to m2.');
  const later = movesAfter(moved, after, 5_000 + MOVES_SHOWN_MS);
  expect([marked(later), textOf(later)]).toEqual([[], '']);
});

test('a machine that this page has killed says so until the membership changes', () => {
  const stateOf = (epoch: number) => machineRowsOf(calm, [], { machine: 'm1', epoch })[0]?.state;
  expect([stateOf(1), stateOf(0)]).toEqual(['killed', 'ready']);
});

test('in a cluster, a worker that no machine reports has no row', () => {
  const w19 = {
    id: 'w19',
    status: 'crashed' as const,
    hits: 0,
    misses: 0,
    upstream: 0,
    running: [],
  };
  const rows = workerRowsOf(calm.status, { ...emptyClusterView, workers: { w19 } });
  expect(rows.map(({ id }) => id)).toEqual(['w1', 'w17', 'w33']);
});

test('the engine says whether it has a standby', () => {
  const engine = { kind: 'postgres', version: '15.8 (Debian 15.8-0)', standbys: 0, saveMs: 0 };
  expect(engineText(engine)).toBe('PostgreSQL 15.8 · no standby');
  expect(engineText({ ...engine, standbys: 1, saveMs: 2.34 })).toBe(
    'PostgreSQL 15.8 · 1 standby · 2.3 ms a save',
  );
});
