// The server crashes repeatedly with all storage nodes. Each start compacts the stored values and must
// lose none.
import { expect, test } from 'vitest';
import { findViolations } from '../checks/check-history.ts';
import type { SimHistory, HistoryEntry, StartEntry } from '../history/history.ts';
import { runSimulation } from '../run/run-simulation.ts';
import {
  FAULT_FREE_SCENARIO,
  SERVER_MACHINE,
  type ClientStep,
  type Scenario,
} from '../schedule/scenario.ts';
import { get, merge, put } from '../world/script.ts';

const invoke = (invocation: string): ClientStep => ({
  do: 'invoke',
  invocation,
  dag: 'f',
  level: 'causal',
  continuesSession: true,
  idempotencyKey: invocation,
});

const scenario: Scenario = {
  ...FAULT_FREE_SCENARIO,
  functions: [
    {
      name: 'f',
      parameters: [],
      *script() {
        yield* merge('n', { kind: 'counter', add: 1 });
        yield* get('k');
        yield* put('k', 'text');
        return 1;
      },
    },
  ],
  dags: [{ name: 'f', nodes: [{ id: 'f', function: 'f' }], edges: [] }],
  clients: [
    [
      invoke('i1'),
      { do: 'wait', durationMs: 100 },
      invoke('i2'),
      { do: 'wait', durationMs: 100 },
      invoke('i3'),
    ],
  ],
  faults: [50, 150].map((atMs) => ({
    id: `crash at ${atMs}`,
    kind: 'crash',
    machine: SERVER_MACHINE,
    when: { atMs },
    restartAfterMs: 0,
  })),
};

const isStart = (entry: HistoryEntry): entry is StartEntry => entry.kind === 'start';

const classesOf = (history: SimHistory): readonly string[] => [
  ...new Set(findViolations(history, scenario).map(({ kind, key }) => `${kind} of ${key}`)),
];

test('counters and registers continue over two starts in a row', async () => {
  const { history } = await runSimulation('1', scenario);
  const starts = history.filter(isStart);
  expect(starts.map(({ start }) => start)).toEqual([2, 3]);
  expect(starts.map(({ held }) => [...held.keys()].toSorted())).toEqual([
    ['k', 'n'],
    ['k', 'n'],
  ]);
  expect(history).toContainEqual(expect.objectContaining({ kind: 'final', key: 'n', value: '3' }));
  expect(classesOf(history)).toEqual([]);
});

test('writes lost or miscounted at or after a cluster start are detected', async () => {
  const { history } = await runSimulation('1', scenario);
  const [first, second] = history.filter(isStart);
  const withHeld = (held: StartEntry['held']): SimHistory =>
    history.map((entry) => (entry === second ? { ...entry, held } : entry));
  expect(classesOf(withHeld(new Map()))).toEqual(
    expect.arrayContaining(['lost-write of k', 'lost-write of n']),
  );
  expect(classesOf(withHeld(first!.held))).toEqual(
    expect.arrayContaining(['effects of n', 'stale-at-rest of k']),
  );
  const emptied = history.map((entry) =>
    entry.kind === 'held' ? { ...entry, capsule: 'absent' as const } : entry,
  );
  expect(classesOf(emptied)).toEqual(expect.arrayContaining(['effects of n', 'lost-write of k']));
});
