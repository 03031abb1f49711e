// Calls of one function on one worker read earlier calls' writes before those are durable.
import { expect, test } from 'vitest';
import { checkHistory } from '../checks/check-history.ts';
import { runSimulation } from '../run/run-simulation.ts';
import {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  type InvokeStep,
  type Scenario,
} from '../schedule/scenario.ts';
import { get, merge, put } from '../world/script.ts';

const SEEDS = ['1', '2', '3', '4', '5'];

const alone: Scenario = {
  ...FAULT_FREE_SCENARIO,
  workers: FAULT_FREE_SCENARIO.workers.slice(0, 1),
  functions: [
    {
      name: 'sign',
      parameters: ['guest', 'book'],
      *script(guest, book) {
        const guests = yield* get('book');
        yield* put(String(book), [...(Array.isArray(guests) ? guests : []), guest]);
        return guests ?? null;
      },
    },
    {
      name: 'count',
      parameters: [],
      *script() {
        yield* merge('book', { kind: 'counter', add: 1 });
      },
    },
  ],
  dags: ['sign', 'count'].map((name) => ({
    name,
    nodes: [{ id: name, function: name }],
    edges: [],
  })),
  diskUs: { min: 20_000, max: 20_000 },
};

const sign = (guest: string, book = 'book'): InvokeStep => ({
  do: 'invoke',
  invocation: guest,
  dag: 'sign',
  arguments: new Map([
    [
      'sign',
      new Map([
        ['guest', { value: guest }],
        ['book', { value: book }],
      ]),
    ],
  ]),
  level: 'causal',
});

test('[SCHED8] ten callers who add to one list while the disk is slow leave one list with all of them', async () => {
  const guests = Array.from({ length: 10 }, (_, guest) => `guest ${guest}`);
  const scenario: Scenario = {
    ...alone,
    clients: guests.map((guest, index): readonly ClientStep[] =>
      index === 0
        ? [sign(guest)]
        : [{ do: 'await-event', kind: 'cache.write', node: 'sign' }, sign(guest)],
    ),
  };
  for (const seed of SEEDS) {
    const { history } = await runSimulation(seed, scenario);
    expect(checkHistory(history, scenario)).toEqual([]);
    const final = history.find((entry) => entry.kind === 'final' && entry.key === 'book');
    const book: unknown = final?.kind === 'final' ? JSON.parse(final.value ?? '[]') : [];
    expect(Array.isArray(book) ? book.map(String).toSorted() : book).toEqual(guests);
    const answeredMs = history.flatMap((entry) =>
      entry.kind === 'answer' ? [entry.atUs / 1_000] : [],
    );
    // The disk takes 20 ms for one commit or for a whole group.
    expect(Math.max(...answeredMs) - Math.min(...answeredMs)).toBeLessThan(45);
  }
});

test('[SCHED8] a reader of a write that is later refused restarts, and the write stays invisible', async () => {
  const scenario: Scenario = {
    ...alone,
    clients: [
      [{ do: 'invoke', invocation: 'count', dag: 'count', level: 'causal' }],
      [{ do: 'await-event', kind: 'cache.write', node: 'count' }, sign('refused')],
      [
        { do: 'await-event', kind: 'cache.write', node: 'sign' },
        { do: 'hold', from: 'control', to: 's1' },
        { do: 'hold', from: 'control', to: 's2' },
        sign('reader', 'elsewhere'),
      ],
      [
        { do: 'await-event', kind: 'cache.write', node: 'sign' },
        { do: 'wait', durationMs: 10 },
        { do: 'heal', from: 'control', to: 's1' },
        { do: 'heal', from: 'control', to: 's2' },
      ],
    ],
  };
  for (const seed of SEEDS) {
    const { history } = await runSimulation(seed, scenario);
    const answers = history.filter((entry) => entry.kind === 'answer');
    expect(answers.find(({ invocation }) => invocation === 'refused')).toMatchObject({
      failure: 'lattice-mismatch',
    });
    const reader = answers.find(({ invocation }) => invocation === 'reader');
    expect(reader).toMatchObject({ attempts: 2, failure: undefined });
    expect(JSON.stringify(reader)).not.toContain('refused');
    expect(
      history.some((entry) => entry.kind === 'read' && JSON.stringify(entry).includes('reader')),
    ).toBe(true);
    expect(checkHistory(history, scenario)).toEqual([]);
  }
});
