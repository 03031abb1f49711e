// Votes and rooms: runs that share one key, and also use keys that no other run touches.
import { expect, test } from 'vitest';
import { calling, type Play, playTransactions, times } from '../testkit/transactions.ts';
import { get, putIfAbsent, receive, update } from '../world/script.ts';

const [PLAYERS, ROUNDS] = [12, 6];
const SLOW_DISK = { diskUs: { min: 5_000, max: 5_000 } };
const CLUSTER = { count: 2, leaseMs: 4_000, faults: [] };

/** `player` is unique to the run. Its first letter says how the run behaves. */
function* answer(room, player) {
  if (player.startsWith('s')) yield* receive(900);
  if (player.startsWith('s') || player.startsWith('r')) return 'refused';
  yield* get('settings');
  yield* putIfAbsent(`answer:${room}:${player}`, true);
  if (player.startsWith('w')) return 'wrong';
  return yield* update(`scores:${room}`, (count = 0) => Number(count) + 1);
}

const answering = (room, player, level = 'lww') => calling('answer', player, level, [room, player]);

/** All players of a room answer together, once every two seconds. */
const bursts = (room, { level = 'lww', fromMs = 0, prefixOf = (_player) => 'p' } = {}) =>
  times(PLAYERS, (player) =>
    times(ROUNDS, (round) => [
      { do: 'wait', durationMs: 1_000 + fromMs + 2_000 * round, isFromStart: true },
      answering(room, `${prefixOf(player)}-${room}-${player}-${round}`, level),
    ]).flat(),
  );

async function play(world: Play, options?) {
  const played = await playTransactions(
    {
      ...SLOW_DISK,
      sharesMachine: true,
      scripts: { answer },
      ...world,
    },
    options,
  );
  const answersOf = (pattern) =>
    played.answers.filter(({ invocation }) => pattern.test(invocation));
  const extraAttempts = (pattern) =>
    answersOf(pattern).reduce((sum, { attempts }) => sum + attempts - 1, 0);
  return { ...played, answersOf, extraAttempts };
}

test.each([
  ['lww', undefined],
  ['causal', undefined],
  ['serializable', undefined],
  ['serializable', CLUSTER],
])(
  '[VAL17] at %s a key that only one run uses costs no second attempt (%j)',
  async (level, machines) => {
    const clients = times(2 * PLAYERS, (client) =>
      times(ROUNDS, (round) => answering('all', `p${client}-${round}`, level)),
    );
    const played = await play({ clients, machines });
    expect([played.failures, played.valueOf('scores:all')]).toEqual([[], 2 * PLAYERS * ROUNDS]);
    expect(played.extraAttempts(/-[345]$/u)).toBe(0);
  },
);

test('[VAL17] a prediction survives pauses, and a quarter of runs that do not need the key', async () => {
  const prefixOf = (player) => (player % 4 === 3 ? 'w' : 'p');
  const played = await play({ clients: bursts('red', { prefixOf }) });
  expect([played.failures, played.valueOf('scores:red')]).toEqual([[], 9 * ROUNDS]);
  expect(played.extraAttempts(/-[2345]$/u)).toBe(0);
});

test('[VAL17] after losses in two rooms, the runs of a third room queue for their own key', async () => {
  const level = 'serializable';
  const clients = [
    ...bursts('red', { level }),
    ...bursts('blue', { level, fromMs: 700 }),
    ...bursts('grün', { level, fromMs: 5_400 }),
  ];
  const played = await play({ clients });
  const scores = ['red', 'blue', 'grün'].map((room) => played.valueOf(`scores:${room}`));
  expect([played.failures, scores]).toEqual([[], times(3, () => PLAYERS * ROUNDS)]);
  // The first run of a new room is alone when it arrives, so it takes no lock.
  expect(played.extraAttempts(/grün/u)).toBeLessThanOrEqual(1);
});

test('[VAL17] an argument that happens to appear in a shared key does not split the queue', async () => {
  function* count() {
    return yield* update('total:1', (total = 0) => Number(total) + 1);
  }
  const clients = times(PLAYERS, (client) =>
    times(ROUNDS, (round) => calling('count1', `c${client}-${round}`, 'lww', [1 + round, client])),
  );
  const played = await play({ clients, scripts: { count1: count } });
  expect(played.valueOf('total:1')).toBe(PLAYERS * ROUNDS);
  expect(played.extraAttempts(/-[345]$/u)).toBe(0);
});

test('[VAL17] many cold rooms take no locks, and do not end the prediction of the hot rooms', async () => {
  const cold = times(4, (client) => [
    { do: 'wait', durationMs: 4_000, isFromStart: true },
    ...times(60, (round) => [
      { do: 'wait', durationMs: 100 },
      answering(`cold${client}x${round}`, `p-cold-${client}x${round}`),
    ]).flat(),
  ]);
  const clients = [...bursts('red'), ...bursts('blue', { fromMs: 700 }), ...cold];
  const locked = new Set<string>();
  const onDelivery = (_to, message) => {
    if (message.type === 'storage.lock') for (const key of message.keys) locked.add(key);
  };
  const played = await play({ clients }, { onDelivery });
  expect([played.failures, played.extraAttempts(/-[2345]$/u)]).toEqual([[], 0]);
  expect([...locked].filter((key) => key.startsWith('scores:')).toSorted()).toEqual([
    'scores:blue',
    'scores:red',
  ]);
});

test.each([
  ['immediately', 'r'],
  ['after almost a second', 's'],
])('[VAL17] callers who are refused %s do not hold up a room', async (_, prefix) => {
  const lastRoundMs = 1_000 + 2_000 * (ROUNDS - 1);
  const refused = times(40, (client) => [
    { do: 'wait', durationMs: lastRoundMs - 5, isFromStart: true },
    answering('red', `${prefix}${client}`),
  ]);
  const played = await play({ clients: [...bursts('red'), ...refused] });
  expect([played.failures, played.valueOf('scores:red')]).toEqual([[], PLAYERS * ROUNDS]);
  const lastUs = Math.max(...played.answersOf(/^p/u).map(({ atUs }) => atUs));
  expect(lastUs / 1_000 - lastRoundMs).toBeLessThan(400);
});
