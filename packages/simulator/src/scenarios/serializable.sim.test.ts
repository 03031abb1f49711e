// Validated commits on one server: the level `serializable`, `cloud.update` and `cloud.putIfAbsent`.
import { allLevels, type ConsistencyLevel, siblingsOf } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import type { ClientStep, ScenarioDag } from '../schedule/scenario.ts';
import {
  ACCOUNTS,
  BEGIN_MS,
  calling,
  type Play,
  playTransactions as play,
  times,
} from '../testkit/transactions.ts';
import {
  callId,
  commit,
  flush,
  get,
  getAll,
  invoke,
  merge,
  put,
  putIfAbsent,
  remove,
  send,
  update,
  work,
} from '../world/script.ts';

const SERIAL = 'serializable';
const wait = (durationMs: number): ClientStep => ({ do: 'wait', durationMs });
const trues = (results: readonly unknown[]): number => results.filter(Boolean).length;

describe('runs that compete', () => {
  const buy = (level: ConsistencyLevel, storages: readonly string[]) =>
    play({
      storages,
      stored: { stock: 10 },
      clients: times(40, (index) => [calling('buy', `b${index}`, level, [index])]),
    });

  test.each([[['s1']], [['s1', 's2', 's3']]])(
    '[VAL1] [VAL6] forty buyers get ten items, each within two attempts, on the nodes %j',
    async (storages) => {
      const played = await buy(SERIAL, storages);
      expect([played.failures, trues(played.resultsOf('b'))]).toEqual([[], 10]);
      expect([played.valueOf('stock'), played.valueOf('sold')]).toEqual([0, 10]);
      expect(Math.max(...played.answers.map(({ attempts }) => attempts))).toBe(2);
    },
  );

  test('[VAL6] slow runs that only merge into a key still overlap after its lock has refused one', async () => {
    const add = () => merge('visits', { kind: 'counter', add: 1 });
    const played = await play({
      scripts: {
        *check() {
          yield* get('visits');
          yield* work(300);
          yield* add();
        },
        *visit() {
          yield { type: 'sleep', delayMs: 2_000 };
          yield* add();
        },
      },
      clients: [
        ...times(3, (index) => [wait(1_900), calling('check', `c${index}`, SERIAL)]),
        ...times(30, (index) => [wait(index * 100), calling('visit', `v${index}`, SERIAL)]),
      ],
    });
    expect([played.failures, played.valueOf('visits')]).toEqual([[], 33]);
    expect(played.answers.filter(({ attempts }) => attempts === 1).length).toBeGreaterThan(10);
  });

  test.each([
    [500, 4],
    [8_000, 3],
  ])(
    '[VAL6] a merge after %i ms into a key that is always locked takes %i attempts',
    async (delayMs, attempts) => {
      const add = () => merge('total', { kind: 'counter', add: 1 });
      const played = await play({
        scripts: {
          *check() {
            yield* commit();
            yield* get('total');
            yield { type: 'sleep', delayMs: 100 };
            yield* add();
          },
          *slow() {
            yield { type: 'sleep', delayMs };
            yield* add();
          },
        },
        clients: [
          ...times(2, (client) => times(150, (at) => calling('check', `c${client}-${at}`, SERIAL))),
          [calling('slow', 'slow', SERIAL)],
        ],
      });
      expect(played.answers.filter(({ invocation }) => invocation === 'slow')).toMatchObject([
        { failure: undefined, attempts },
      ]);
      expect(played.valueOf('total')).toBe(301);
    },
  );

  test('[VAL1] of two runs that each read what the other writes, one sees the other', async () => {
    const leaving = async (level: ConsistencyLevel): Promise<number> => {
      const pairs = times(6, (index) => [`x${index}`, `y${index}`]);
      const clients = pairs.flatMap((pair) =>
        [pair, pair.toReversed()].map((keys) => [calling('leave', `l${keys[0]}`, level, keys)]),
      );
      return trues((await play({ clients }, { isStrict: true })).resultsOf('l'));
    };
    expect([await leaving('causal-cut'), await leaving(SERIAL)]).toEqual([12, 6]);
  });

  test('[VAL1] transfers in both directions keep the sum, also for those who only read', async () => {
    const transfers = times(8, (index) => [
      calling('transfer', `t${index}`, SERIAL, [ACCOUNTS[index % 4], ACCOUNTS[3 - (index % 4)]]),
      calling('audit', `a${index}`, SERIAL),
    ]);
    const stored = Object.fromEntries(ACCOUNTS.map((name) => [name, 5]));
    const played = await play({ stored, clients: transfers });
    expect(played.resultsOf('a')).toEqual(times(8, () => 20));
    expect(ACCOUNTS.map((name) => played.valueOf(name))).toEqual([5, 5, 5, 5]);
  });

  test.each(allLevels)(
    '[VAL3] at %s no update is lost, and one caller gets a name',
    async (level) => {
      const played = await play({
        clients: times(5, (index) => [
          calling('count', `c${index}`, level, ['visits']),
          calling('claim', `n${index}`, level, ['name', index]),
        ]),
      });
      expect(new Set(played.resultsOf('c'))).toEqual(new Set([1, 2, 3, 4, 5]));
      expect(siblingsOf(played.capsuleOf('visits')!).map(({ value }) => value)).toEqual(['5']);
      const winners = played.answers.filter(({ result }) => result === true);
      expect(winners.map(({ invocation }) => invocation)).toEqual([
        `n${Number(played.valueOf('name'))}`,
      ]);
    },
  );

  test('[VAL4] merges into a key that nobody has read never conflict', async () => {
    const played = await play({
      scripts: {
        *like() {
          for (const key of ['p', 'q', 'r']) yield* merge(key, { kind: 'counter', add: 1 });
        },
      },
      clients: times(8, (index) => [calling('like', `l${index}`, SERIAL)]),
    });
    expect([played.refusals, played.valueOf('q')]).toEqual([[], 8]);
  });

  test('[VAL1] puts of a key that nobody has read leave no siblings', async () => {
    const played = await play({
      scripts: { set: (value) => put('k', value) },
      clients: times(6, (index) => [calling('set', `s${index}`, SERIAL, [index])]),
    });
    expect([played.failures, siblingsOf(played.capsuleOf('k')!).length]).toEqual([[], 1]);
  });
});

describe('a key changes while a run works', () => {
  const scripts = {
    *look(mustExist: unknown) {
      const value = yield* get('k');
      yield* work(20);
      yield* get('later');
      if (value === undefined && mustExist === true) throw new Error('k is missing');
      return value ?? 'absent';
    },
  };

  test.each([
    ['only reads', false],
    ['throws', true],
  ])(
    '[VAL2] a run that %s is validated too, and the trace says why it ran again',
    async (_, mustExist) => {
      const played = await play({
        scripts,
        clients: [
          [calling('look', 'look', SERIAL, [mustExist])],
          // The run finds `k` absent and `later` present, which was never so.
          [wait(10), { do: 'put', key: 'k', value: 'new' }, { do: 'put', key: 'later', value: 1 }],
        ],
      });
      expect(played.answers).toMatchObject([{ result: 'new', attempts: 2 }]);
      expect(played.refusals).toMatchObject([{ attempt: 1, key: 'k', because: 'changed' }]);
      const [{ read, found } = {}] = played.refusals;
      expect([read, Object.keys(found ?? {}).length]).toEqual([{}, 1]);
    },
  );

  test('[VAL2] a run that only reads passes if its versions were current together', async () => {
    const played = await play({
      scripts,
      clients: [
        [calling('look', 'look', SERIAL)],
        [wait(10), { do: 'put', key: 'k', value: 'new' }],
      ],
    });
    expect(played.answers).toMatchObject([{ result: 'absent', attempts: 1 }]);
  });

  test.each([
    ['before', ['get', 'put'], [1, 'refused']],
    ['after', ['put', 'get'], ['stored', 'mine']],
  ])(
    '[VAL2] a run that reads a key %s a lattice-mismatch does not see two versions of it',
    async (_when, order, result) => {
      const steps = {
        *get() {
          return (yield* get('k')) ?? 'absent';
        },
        *put() {
          try {
            yield* put('k', 'mine');
            return 'stored';
          } catch {
            return 'refused';
          }
        },
      };
      const add = calling('add', 'add', SERIAL);
      const played = await play({
        scripts: {
          add: () => merge('k', { kind: 'counter', add: 1 }),
          drop: () => remove('k'),
          *probe() {
            const first = yield* steps[order[0]]();
            yield* work(200);
            return [first, yield* steps[order[1]]()];
          },
        },
        clients: [
          [wait(100), calling('probe', 'probe', SERIAL)],
          order[0] === 'get' ? [wait(150), add] : [add, wait(150), calling('drop', 'drop', SERIAL)],
        ],
      });
      expect(played.resultsOf('probe')).toEqual([result]);
    },
  );

  test('[VAL2] a run that throws on what is current fails immediately', async () => {
    const played = await play({ scripts, clients: [[calling('look', 'look', SERIAL, [true])]] });
    expect(played.answers).toMatchObject([{ failure: 'function-failed', attempts: 1 }]);
  });

  test('[VAL5] a value that is due counts as deleted, also between two sweeps', async () => {
    const played = await play({
      storages: ['s1'],
      scripts: { ...scripts, lease: (key, ttlMs) => putIfAbsent(String(key), 1, Number(ttlMs)) },
      clients: [
        [calling('lease', 'earlier', 'lww', ['other', 10])],
        [
          calling('lease', 'first', 'lww', ['k', 30]),
          wait(15),
          calling('look', 'look', SERIAL),
          calling('lease', 'second', 'lww', ['k', 30]),
        ],
      ],
    });
    expect(played.answers.map(({ result }) => result)).toEqual([true, true, 'absent', true]);
  });

  test('[VAL5] a read is compared with a merge that only a replica has', async () => {
    const played = await play(
      {
        scripts: { ...scripts, add: () => merge('k', { kind: 'counter', add: 1 }) },
        clients: [
          [
            calling('add', 'first', 'lww'),
            { do: 'replicate', key: 'k', count: 2 },
            wait(100),
            calling('add', 'second', 'lww'),
          ],
          [wait(95), calling('look', 'look', SERIAL)],
        ],
      },
      { steering: { replicaFor: (_key, _writer, nodes) => nodes.at(-1) } },
    );
    expect(played.answers.at(-1)).toMatchObject({ result: 2, attempts: 2 });
  });

  test('[VAL7] puts at lww are never refused, and the run gives up after six validations', async () => {
    const puts = times(40, (value) => [calling('set', `set${value}`, 'lww', [value]), wait(5)]);
    const played = await play({
      scripts: {
        set: (value) => put('k', value),
        *copy() {
          yield* put('copy', yield* scripts.look(false));
        },
      },
      clients: [[calling('copy', 'copy', SERIAL)], puts.flat()],
    });
    expect(played.answers.filter(({ failure }) => failure !== undefined)).toMatchObject([
      { invocation: 'copy', failure: 'serialization-failure', attempts: 6 },
    ]);
    expect(played.valueOf('k')).toBe(39);
  });
});

describe('a run that polls after cloud.commit()', () => {
  const PAUSE = { type: 'sleep', delayMs: 200 } as const;
  const pollUntil = function* (wanted: unknown, roundsMax = 20) {
    yield* commit();
    for (let round = 0; round < roundsMax && (yield* get('k')) !== wanted; round += 1) yield PAUSE;
  };
  const setAt = (afterMs: number, value: unknown) => [
    wait(afterMs),
    calling('set', `set-${String(value)}`, SERIAL, [value]),
  ];
  const set = (value: unknown) => put('k', value);

  test('[VAL6] holds no lock in its pauses while the key is unchanged', async () => {
    const played = await play({
      scripts: { set, poll: () => pollUntil('done') },
      clients: [
        ...times(3, (index) => [calling('poll', `poll${index}`, SERIAL)]),
        setAt(2_100, 'done'),
      ],
    });
    expect([played.failures, played.refusals, played.valueOf('k')]).toEqual([[], [], 'done']);
  });

  test('[VAL1] keeps the lock of the value that ends its loop through a later pause', async () => {
    const played = await play({
      scripts: {
        set,
        *claim() {
          yield* pollUntil('free');
          yield PAUSE;
          yield* put('k', 'claimed');
        },
      },
      clients: [[calling('claim', 'claim', SERIAL)], setAt(900, 'free'), setAt(1_100, 'late')],
    });
    expect([played.failures, played.valueOf('k')]).toEqual([[], 'late']);
  });

  test.each([
    ['reads another key', () => get('other')],
    [
      'sends a message and reads another key',
      function* () {
        yield* send(yield* callId(), 'giving up');
        return yield* get('other');
      },
    ],
    ['writes', () => put('copy', 'unchanged')],
  ])(
    '[VAL1] does not succeed if it %s after missing a change in its last pause',
    async (_, last) => {
      const played = await play({
        scripts: {
          *both() {
            yield* put('k', 1);
            yield* put('other', 1);
          },
          *giveUp() {
            yield* pollUntil('done', 5);
            return yield* last();
          },
        },
        clients: [
          [calling('giveUp', 'giveUp', SERIAL)],
          [wait(900), calling('both', 'both', SERIAL)],
        ],
      });
      expect(played.answers).toMatchObject([
        { invocation: 'both', failure: undefined },
        { invocation: 'giveUp', failure: 'stream-broken' },
      ]);
      expect(played.valueOf('copy')).toBeUndefined();
    },
  );

  const COPY = { type: 'invoke', name: 'copy', values: new Map<string, string>() } as const;

  test.each([
    ['commits', { type: 'commit' }],
    ['reads the key again', { type: 'get', keys: ['k'] }],
  ] as const)(
    '[VAL1] does not succeed if it misses a change, invokes a writer and %s without waiting',
    async (_, next) => {
      const played = await play({
        scripts: {
          copy: () => put('copy', 'unchanged'),
          *change() {
            if ((yield* get('copy')) === undefined) yield* put('k', 1);
          },
          *giveUp() {
            yield* pollUntil('done', 5);
            yield { type: 'all', requests: [COPY, next] };
          },
        },
        clients: [
          [calling('giveUp', 'giveUp', SERIAL)],
          [wait(900), calling('change', 'change', SERIAL)],
        ],
      });
      expect(played.failures).toEqual(['stream-broken']);
      expect([played.valueOf('k'), played.valueOf('copy')]).toEqual([1, undefined]);
    },
  );

  test.each([
    ['returns', function* () {}],
    ['commits', commit],
  ])(
    '[VAL2] succeeds if it gives up and %s, although an expiring key has just changed',
    async (_, last) => {
      const played = await play({
        scripts: {
          set: (value) => put('k', value, 60_000),
          *giveUp() {
            yield* pollUntil('done', 5);
            yield* last();
          },
        },
        clients: [
          [...setAt(0, 'pending'), calling('giveUp', 'giveUp', SERIAL)],
          setAt(950, 'done'),
        ],
      });
      expect([played.failures, played.refusals]).toEqual([[], []]);
    },
  );

  test('[VAL2] may send a message after a pause in which the key has changed', async () => {
    const played = await play({
      scripts: {
        set,
        *report() {
          yield* pollUntil('done', 5);
          yield* send(yield* callId(), 'still waiting');
          return yield* get('k');
        },
      },
      clients: [[calling('report', 'report', SERIAL)], setAt(900, 'done')],
    });
    expect([played.resultsOf('report'), played.refusals]).toEqual([['done'], []]);
  });
});

describe('within one run', () => {
  const fork: ScenarioDag = {
    name: 'fork',
    nodes: ['left', 'right', 'join'].map((id) => ({ id, function: 'step' })),
    edges: [
      { from: 'left', to: 'join', parameter: 'a' },
      { from: 'right', to: 'join', parameter: 'b' },
    ],
  };
  const step = () => update('k', (count = 0) => Number(count) + 1);
  const none = new Map(Object.entries({ a: { value: null }, b: { value: null } }));

  test.each(['lww', SERIAL] as const)(
    '[VAL8] at %s, branches that update one key run one after another',
    async (level) => {
      const args = new Map(['left', 'right'].map((node) => [node, none]));
      const played = await play(
        {
          scripts: { step },
          dags: [fork],
          clients: [[{ do: 'invoke', invocation: 'run', dag: 'fork', level, arguments: args }]],
        },
        { isStrict: true },
      );
      expect(played.answers).toMatchObject([{ result: 3, attempts: 2 }]);
      expect(played.valueOf('k')).toBe(3);
    },
  );

  test('[VAL2] [VAL8] the read of a failed call is validated, and hidden edges make no skipped node run', async () => {
    const flow: ScenarioDag = {
      name: 'flow',
      nodes: [
        { id: 'check', function: 'check' },
        ...['yes', 'no', 'always'].map((id) => ({ id, function: 'step' })),
      ],
      edges: [
        { from: 'check', to: 'yes' },
        { from: 'check', to: 'no', when: 'error' },
      ],
    };
    const args = new Map(flow.nodes.map(({ id }) => [id, none]));
    const played = await play({
      scripts: {
        step,
        *check() {
          const isOpen = yield* get('open');
          yield* work(20);
          if (isOpen === undefined) throw new Error('closed');
        },
      },
      dags: [flow],
      clients: [
        [{ do: 'invoke', invocation: 'run', dag: 'flow', level: SERIAL, arguments: args }],
        [wait(30), { do: 'put', key: 'open', value: true }],
      ],
    });
    expect(played.refusals).toMatchObject([{ attempt: 2, key: 'open' }]);
    expect(played.answers[0]?.results.map(([node]) => node)).toEqual(['yes', 'always']);
    expect(played.valueOf('k')).toBe(2);
  });

  test.each(['lww', SERIAL] as const)(
    '[VAL8] at %s, so do the items of a list and the branches of their sub-DAG, beside a rival',
    async (level) => {
      const all = { id: 'all', dag: 'fork', each: 'a', arguments: { a: [1, 2, 3], b: 0 } };
      const played = await play({
        scripts: { step },
        dags: [fork, { name: 'list', nodes: [all], edges: [] }],
        clients: ['one', 'two'].map((invocation) => [
          { do: 'invoke', invocation, dag: 'list', level },
        ]),
      });
      expect(played.resultsOf('')).toEqual([
        [3, 6, 9],
        [12, 15, 18],
      ]);
    },
  );

  test.each(['lww', SERIAL] as const)(
    '[VAL8] at %s, an update does not overwrite that of a callee which ends between its read and its put',
    async (level) => {
      const played = await play({
        scripts: {
          step,
          *around() {
            yield { type: 'get', keys: ['k'], isValidated: true };
            yield* invoke('step', { a: 0, b: 0 });
            yield { type: 'put', key: 'k', value: '1', isValidated: true };
          },
          *inTurn() {
            yield* putIfAbsent('k', 0);
            yield* putIfAbsent('k', 0);
            yield* invoke('step', { a: 0, b: 0 });
            return yield* step();
          },
        },
        clients: [[calling('around', 'around', level), calling('inTurn', 'inTurn', level)]],
      });
      expect(played.answers).toMatchObject([
        { failure: 'not-serializable' },
        { result: 2, attempts: 1 },
      ]);
    },
  );

  describe('[VAL8] calls side by side that read what the others write', () => {
    const add = (key: string, amount: number) => merge(key, { kind: 'counter', add: amount });
    const scripts: Play['scripts'] = {
      fill: () => add('stock', 1),
      *take(isLarge) {
        if (isLarge === true) for (const index of times(110, String)) yield* add(index, 1);
        if (Number(yield* get('stock')) > 0) yield* add('stock', -1);
      },
      blind: () => add('stock', -1),
      look: () => getAll(['stock', 'other']),
      leaveFirst: () => invoke('leave', { a: 'x', b: 'y' }),
      leaveSecond: () => invoke('leave', { a: 'y', b: 'x' }),
    };
    const node = (id: string, name = id, a: unknown = 0) => ({
      id,
      function: name,
      arguments: { a, b: 0 },
    });
    const pair = (left: string, right = left, a?: unknown) => [
      node('left', left, a),
      node('right', right, a),
    ];
    const items = (name: string) => [{ ...node('left', name, [1, 2, 3]), each: 'a' }];
    const joined = ['left', 'right'].map((from) => ({ from, to: 'look' }));

    test.each([
      ['items', items('take'), [], 0, 2],
      ['sinks', pair('take'), [], 0, 2],
      ['large sinks', pair('take', 'take', true), [], 0, 2],
      ['joined branches', [...pair('take'), node('look')], joined, 0, 2],
      ['after a merge', [node('fill'), ...items('take')], [{ from: 'fill', to: 'left' }], 0, 2],
      ['write skew', pair('leaveFirst', 'leaveSecond'), [], 1, 2],
      ['blind merges', items('blind'), [], -2, 1],
      ['reads', items('look'), [], 1, 1],
      ['one reads, and so comes first', pair('take', 'blind'), [], -1, 1],
    ])('%s', async (_, nodes, edges, stock, attempts) => {
      const played = await play({
        scripts,
        dags: [{ name: 'shop', nodes, edges }],
        clients: [
          [
            calling('fill', 'fill', SERIAL),
            { do: 'invoke', invocation: 'run', dag: 'shop', level: SERIAL },
          ],
        ],
      });
      expect([played.failures, played.valueOf('stock')]).toEqual([[], stock]);
      expect(played.answers.at(-1)?.attempts).toBe(attempts);
      expect(played.valueOf('y')).toBeUndefined();
    });
  });

  test('[VAL9] a flush is refused, even after an update at another level', async () => {
    const played = await play({
      scripts: {
        *flushes(updates) {
          if (updates === true) yield* update('k', () => 1);
          yield* flush();
        },
      },
      clients: [[calling('flushes', '2', SERIAL), calling('flushes', '3', 'causal', [true])]],
    });
    expect(played.failures).toEqual(times(2, () => 'not-serializable'));
    expect(played.valueOf('k')).toBeUndefined();
  });

  test.each([
    ['lww', 'update', 'k', [1, 'not-serializable']],
    ['causal', 'update', 'k', [1, 'not-serializable']],
    ['causal', 'claim', 'k', [1, 'not-serializable']],
    ['lww', 'update', 'other', [1, 1]],
    ['causal', 'update', 'other', [1, 1]],
  ] as const)(
    '[VAL9] at %s, the %s of k after a flush of %s does not overwrite a rival unseen',
    async (level, how, flushed, outcomes) => {
      const played = await play({
        scripts: {
          *late() {
            if (flushed !== 'k') yield* put(flushed, 0);
            else yield* how === 'claim' ? remove('k') : put('k', 0);
            yield* flush();
            // Unflushed, this put comes after the rival's commit in the serial order.
            if (flushed !== 'k') yield* put('k', 0);
            yield* work(200);
            return yield* how === 'claim' ? putIfAbsent('k', 1) : step();
          },
        },
        clients: [
          [calling('late', 'late', level)],
          [wait(100), calling('count', 'rival', level, ['k'])],
        ],
      });
      expect(played.answers.map(({ failure, result }) => failure ?? result)).toEqual(outcomes);
      expect(siblingsOf(played.capsuleOf('k')!).map(({ value }) => value)).toEqual(['1']);
    },
  );
});

test('[VAL12] a compaction meets a run that has sent a message and waits for its first lock', async () => {
  const played = await play({
    scripts: {
      *announce() {
        yield* send(yield* callId(), 'counting');
        const count = Number((yield* get('k')) ?? 0);
        yield* work(200);
        yield* put('k', count + 1);
      },
    },
    clients: ['first', 'second'].map((name) => [calling('announce', name, SERIAL)]),
    faults: [{ id: 'compaction', kind: 'compaction', atMs: BEGIN_MS + 50 }],
  });
  expect([played.faults['compaction'], played.failures, played.valueOf('k')]).toEqual([1, [], 2]);
});
