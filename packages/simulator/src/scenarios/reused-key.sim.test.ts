// One function uses a key as a counter while another uses it as text. Reads return the key's current
// kind.
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { checkHistory } from '../checks/check-history.ts';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { get, merge, put, remove, work } from '../world/script.ts';

const count = () => merge('k', { kind: 'counter', add: 1 });

/** The value read by each attempt of `count`. */
const readByCount: unknown[] = [];

const scenario: Scenario = {
  ...FAULT_FREE_SCENARIO,
  functions: [
    {
      name: 'count',
      parameters: [],
      *script() {
        yield* remove('k');
        yield* count();
        yield* work(300);
        const value = yield* get('k');
        readByCount.push(value);
        return value;
      },
    },
    {
      name: 'write',
      parameters: [],
      *script() {
        yield* remove('k');
        yield* count();
        yield* remove('k');
        yield* put('k', 'new');
        return 1;
      },
    },
    {
      name: 'clear',
      parameters: [],
      *script() {
        yield* remove('k');
        return 1;
      },
    },
    {
      name: 'count and clear',
      parameters: [],
      *script() {
        yield* count();
        yield* remove('k');
        yield* work(400);
        return yield* get('k');
      },
    },
    {
      name: 'write late',
      parameters: [],
      *script() {
        yield* count();
        yield* work(200);
        yield* remove('k');
        yield* put('k', 'new');
        return 1;
      },
    },
    {
      name: 'write, then count',
      parameters: [],
      *script() {
        yield* put('k', 'new');
        yield* remove('k');
        yield* count();
        return 1;
      },
    },
    {
      name: 'take a number',
      parameters: [],
      *script() {
        yield* count();
        yield* work(300);
        const number = yield* get('k');
        yield* work(900);
        return number;
      },
    },
  ],
  dags: [
    'count',
    'write',
    'clear',
    'count and clear',
    'write late',
    'write, then count',
    'take a number',
  ].map((name) => ({
    name,
    nodes: [{ id: 'f', function: name }],
    edges: [],
  })),
};

async function answerTo(invocation: string, clients: Scenario['clients']) {
  const whole = { ...scenario, clients };
  const { history } = await runSimulation('1', whole);
  expect(checkHistory(history, whole)).toEqual([]);
  return history.find((entry) => entry.kind === 'answer' && entry.invocation === invocation);
}

test.each(allLevels)('%s: a count that others have deleted hides no text', async (level) => {
  const answer = await answerTo('i', [
    [
      { do: 'put', key: 'k', value: 'old' },
      { do: 'invoke', invocation: 'i', dag: 'count', level },
    ],
    [
      { do: 'wait', durationMs: 100 },
      { do: 'invoke', invocation: 'j', dag: 'write', level },
    ],
  ]);
  // The delete overtook the addition, so the invocation runs again.
  expect(readByCount.splice(0)).toEqual(['new', 1]);
  expect(answer).toMatchObject({ attempts: 2, results: [['f', '1']] });
});

test('a delete from before the count hides no text either', async () => {
  const level = 'causal';
  const links = ['s1', 's2'].map((from) => ({ from, to: 'w1' }));
  const answer = await answerTo('i', [
    [
      { do: 'wait', durationMs: 50 },
      { do: 'invoke', invocation: 'h', dag: 'clear', level },
      { do: 'invoke', invocation: 'i', dag: 'count and clear', level },
    ],
    [{ do: 'invoke', invocation: 'j', dag: 'write late', level }],
    // The writer of the text does not receive the first delete.
    [
      { do: 'wait', durationMs: 30 },
      ...links.map((link) => ({ do: 'hold', ...link }) as const),
      { do: 'wait', durationMs: 700 },
      ...links.map((link) => ({ do: 'heal', ...link }) as const),
    ],
  ]);
  // The invocation deleted a counter, but the key now holds text.
  expect(answer).toMatchObject({ results: [['f', '"new"']], failure: 'lattice-mismatch' });
});

test('a put over a counter that no cache holds is refused, even if it is deleted again', async () => {
  const level = 'lww';
  const answer = await answerTo('i', [
    [
      { do: 'invoke', invocation: 'h', dag: 'count', level },
      { do: 'crash-worker', worker: 'w1', restartAfterMs: 0 },
      { do: 'crash-worker', worker: 'w2', restartAfterMs: 0 },
      { do: 'wait', durationMs: 2_000 },
      { do: 'invoke', invocation: 'i', dag: 'write, then count', level },
    ],
  ]);
  expect(answer).toMatchObject({ attempts: 1, failure: 'lattice-mismatch' });
});

test.each(allLevels)(
  '[SES2] %s: a count is not read back while the key holds text',
  async (level) => {
    const answer = await answerTo('i', [
      [{ do: 'invoke', invocation: 'i', dag: 'take a number', level }],
      [
        { do: 'wait', durationMs: 100 },
        { do: 'put', key: 'k', value: 'text' },
        { do: 'wait', durationMs: 400 },
        // This makes the key a counter again before the first run commits, and takes the number 1.
        { do: 'invoke', invocation: 'j', dag: 'count', level },
      ],
    ]);
    expect(readByCount.splice(0).at(-1)).toBe(1);
    expect(answer).toMatchObject({ results: [], failure: 'lattice-mismatch' });
  },
);
