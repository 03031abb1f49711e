import { expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { checkBudgets } from './check-budgets.ts';
import { checkLimits } from './check-limits.ts';
import { checkLiveness } from './check-liveness.ts';

const SLOT = { key: 'first.key', concurrent: 1 };
const RATE = { runs: 1, perMs: 500 };
const NEW_TERM = [1, 2].map((term) => ({
  kind: 'controller-saved',
  atUs: (term - 1) * 50_000,
  term,
  keys: [],
}));
const CANCELLED = { kind: 'requested', name: 'x', what: 'cancel', outcome: 'ok' };

/** The entries of a run. `first` and `last` are the times of its calls, in milliseconds. */
const entriesOf = (
  { outcomes = ['ok'], manner, first = [], last = [], retryAfterSeconds = 1 },
  index,
) => {
  const name = `x/${index}`;
  const isAccepted = manner === 'accepted' && outcomes.includes('ok');
  return [
    ...outcomes.map((outcome) => ({
      kind: 'requested',
      what: 'limited',
      name,
      outcome,
      ...{ sinceUs: 0, atUs: 5_000, retryAfterSeconds },
    })),
    ...(isAccepted ? [{ kind: 'looked-up', name, status: 'succeeded', isLast: true }] : []),
    ...Object.entries({ first, last }).flatMap(([node, times]) =>
      times.map((ms) => ({ kind: 'service-call', name: `${name}/${node}`, atUs: ms * 1_000 })),
    ),
  ];
};

function judged(limit, given, more = [], marks = {}) {
  const runs = given.map((run) => ({ key: 'ann', workMs: 10, manner: 'accepted', ...run }));
  const values = new Map(
    Object.entries(marks).map(([call, mark]) => [`~/turn/x/${call}`, JSON.stringify(mark)]),
  );
  const step = { do: 'limited', name: 'x', limits: [limit].flat(), runs, waitMs: 100 };
  const history = [...runs.flatMap(entriesOf), ...more, { kind: 'effects', values }];
  const scenario = { clients: [[step]], budgets: { queue: { heldMax: 1 } } };
  return checkLimits(history, scenario).map(({ sentence }) => sentence.slice('x '.length));
}

const at = (first: number, last = first + 100) => ({ first: [first], last: [last] });
const held = (index: number, more = {}) => ({
  ...{ name: `x/${index}`, isResumed: false, heldBy: { limit: 0, key: 'ann' } },
  ...more,
});
const busy = (index: number) => held(index, { heldBy: undefined });
const look = (runs: object[], before?: string) => ({
  kind: 'held-runs',
  name: 'x',
  atUs: 5_000,
  runs,
  before,
});

test('[SVC22] the runs of a key take turns, and only a segment that was lost may seem to overlap', () => {
  const [kept, both] = [{ ...SLOT, whileSuspended: true }, ['has run x/0 and x/1 concurrently']];
  expect(judged(SLOT, [at(0), at(20)])).toEqual([]);
  expect(judged(kept, [at(0), at(20)])).toEqual(both);
  expect(judged(SLOT, [at(0), at(105, 300)])).toEqual(both);
  expect(judged(SLOT, [at(0), { first: [105, 150], last: [300] }])).toEqual([]);
  expect(judged(kept, [at(200), at(0)])).toEqual(['has begun x/1 before x/0']);
  const marks = { '0/first': { atUs: 0, saw: [] }, '0/handler': { atUs: 200_000, saw: [] } };
  expect(judged(kept, [at(0), at(150)], [], marks)).toEqual(both);
});

test('[CAP1] a value is counted by its text or its name', () => {
  const overlap = (firstKey, secondKey) =>
    judged(SLOT, [
      { ...at(0), key: firstKey },
      { ...at(5, 200), key: secondKey },
    ]).length;
  expect([overlap(7, '7'), overlap(null, undefined), overlap({ ref: 'a' }, 'a')]).toEqual([
    1, 1, 1,
  ]);
  expect([overlap(7, 8), overlap(null, 'null')]).toEqual([0, 0]);
});

test('[CAP2] only a change of controller excuses a stale read', () => {
  const readOf = (saw, more?) =>
    judged(SLOT, [at(0), at(60)], more, {
      '0/first': { atUs: 0, saw: [] },
      '1/first': { atUs: 60_000, saw },
    });
  expect(readOf([])).toEqual(['has not read the writes of x/0/first at x/1/first']);
  expect([readOf(['x/0/first']), readOf([], NEW_TERM)]).toEqual([[], []]);
});

test('[CAP3] only a new controller begins a rate again', () => {
  expect(judged(RATE, [at(0), at(60)])).toEqual([
    'has begun 2 runs in 60 ms, from x/0 on',
    'has begun 2 runs in 60 ms, from x/1 on',
  ]);
  expect([judged(RATE, [at(0), at(500)]), judged(RATE, [at(0), at(60)], NEW_TERM)]).toEqual([
    [],
    [],
  ]);
});

test('[CAP4] a run is held only for runs of its own value that have a place', () => {
  const spurious = ['has held x/1, although the limit 0 had a place'];
  expect(judged(SLOT, [{}, {}], [look([busy(0), held(1)])])).toEqual([]);
  expect(judged(SLOT, [{ key: 'bob' }, {}], [look([busy(0), held(1)])])).toEqual(spurious);
  expect(judged(SLOT, [{}, {}], [look([held(1)])])).toEqual(spurious);
  expect(judged(SLOT, [{}, { key: 'bob' }], [look([held(1)])])).toEqual([
    expect.stringMatching(/^shows x\/1/u),
  ]);
});

test('[CAP5] a resumed run goes first', () => {
  const both = [look([held(0, { isResumed: true }), held(1)])];
  expect(judged(SLOT, [at(0, 20), at(40)], both)).toEqual([]);
  expect(judged(SLOT, [at(0, 60), at(40)], both)).toEqual(['has begun x/1 before the resumed x/0']);
});

test('[CAP6] a full line takes no run', () => {
  const full = [look([busy(0), held(1)], 'x/2')];
  expect(judged(SLOT, [{}, {}, {}], full)).toEqual([
    'has taken x/2, although 1 runs waited before it',
  ]);
  expect(judged(SLOT, [{}, {}, { outcomes: ['too-many-runs'] }], full)).toEqual([]);
});

test('[SVC22] [CAP7] [SIM25] only a limit that an earlier run may have reached refuses a caller', () => {
  const refused = { manner: 'synchronous', outcomes: ['too-many-runs'] };
  const isSpurious = (limit, ...runs) => judged(limit, runs).length > 0;
  expect(isSpurious(SLOT, {}, refused)).toBe(false);
  expect(isSpurious(SLOT, { key: 'bob' }, refused)).toBe(true);
  expect(isSpurious(SLOT, { manner: 'synchronous' }, refused)).toBe(true);
  expect(isSpurious(RATE, { key: 'bob', manner: 'synchronous' }, refused)).toBe(false);
  expect(isSpurious(SLOT, {}, { ...refused, manner: 'dry' })).toBe(true);
  expect(isSpurious(SLOT, {}, { manner: 'keyed', outcomes: ['ok', 'too-many-runs'] })).toBe(true);
  const waited = {
    kind: 'waited',
    atUs: 1,
    sinceUs: 0,
    key: 'x/0',
    failure: { type: 'too-many-runs' },
  };
  const clients = [[{ do: 'limited', name: 'x', runs: [{}] }]];
  expect(checkLiveness([waited], { ...FAULT_FREE_SCENARIO, clients })).toEqual([]);
  expect(checkLiveness([waited], FAULT_FREE_SCENARIO)).toMatchObject([
    { kind: 'needless-failure' },
  ]);
});

test('[CAP8] no run begins that is cancelled with others', () => {
  const more = [look([busy(0), held(1)], 'x'), CANCELLED];
  expect(judged(SLOT, [{}, {}], more)).toEqual([]);
  expect(judged(SLOT, [{}, at(20)], more)).toEqual(['has begun x/1 while all were cancelled']);
});

test('[CAP9] no run is held by limits that are gone', () => {
  const lifted = { ...CANCELLED, what: 'lift limits', sinceUs: 0 };
  expect(judged(SLOT, [at(0), at(1)], [lifted, look([busy(0), busy(1)])])).toEqual([]);
  expect(judged(SLOT, [{}, {}], [lifted, look([busy(0), held(1)])])).toEqual([
    'has held x/1 after its limits were lifted',
  ]);
});

test('[CAP10] tightened limits hold the runs that no machine has had', () => {
  const saved = { ...CANCELLED, what: 'tighten limits', sinceUs: 0, atUs: 0 };
  const after = (isUnsent) => [saved, look([busy(0), held(1, { isUnsent })])];
  const wrong = ['has begun x/1 beside x/0 after its limits were tightened'];
  const [slots, rate] = [
    { ...SLOT, concurrent: 2 },
    { ...RATE, runs: 2 },
  ];
  expect(judged(slots, [at(0), at(6, 200)], after(true))).toEqual(wrong);
  expect(judged(slots, [at(0), at(6, 200)], after(false))).toEqual([]);
  expect(judged(slots, [at(0), at(20, 200)], after(true))).toEqual([]);
  expect(judged(rate, [at(0), at(400)], after(true))).toEqual(wrong);
  expect(judged(rate, [at(0), at(500)], after(true))).toEqual([]);
});

test.each(['scheduled', 'triggered', 'told'])(
  '[CAP11] a run that is %s is neither lost nor early',
  (manner) => {
    const ended = [{ kind: 'looked-up', name: 'x/1', status: 'succeeded', isLast: true }];
    expect(judged(SLOT, [at(0), { manner, ...at(20) }], ended)).toEqual([]);
    expect(judged(SLOT, [at(0), { manner, ...at(5, 200) }], ended)).toEqual([
      'has run x/0 and x/1 concurrently',
    ]);
    expect(judged(SLOT, [at(0), { manner }])).toEqual(['has never run x/1']);
  },
);

test('[SIM31] only a start that has found the queue full may be overtaken', () => {
  const savedAs = (manner, ...keys) =>
    judged(
      SLOT,
      [{ manner, ...at(200) }, at(0)],
      [
        { kind: 'looked-up', name: 'x/0', run: 'i', status: 'succeeded', isLast: true },
        { kind: 'controller-saved', keys },
      ],
    );
  const wrong = ['has begun x/1 before x/0'];
  expect(savedAs('started', 'suspended/i', 'accepted/i')).toEqual([]);
  expect(savedAs('started', 'accepted/i', 'suspended/i')).toEqual(wrong);
  expect(savedAs('synchronous', 'suspended/i')).toEqual(wrong);
});

test('[SIM33] only a caller who waits for the count may be refused for a later run', () => {
  const kept = { ...SLOT, whileSuspended: true };
  const caller = { manner: 'beside', outcomes: ['too-many-runs'] };
  const counting = [{ ...look([], 'x/0'), isCounting: true }];
  const wrong = ['has refused x/0, although every limit had a place'];
  expect(judged(kept, [caller, {}], counting)).toEqual([]);
  expect(judged(kept, [caller, { manner: 'started' }], counting)).toEqual([]);
  expect(judged(kept, [caller, {}], [look([], 'x/0')])).toEqual(wrong);
  expect(judged(SLOT, [caller, {}], counting)).toEqual(wrong);
  expect(judged(kept, [caller, { key: 'bob' }], counting)).toEqual(wrong);
  expect(judged(kept, [caller, { manner: 'beside' }], counting)).toEqual(wrong);
  expect(judged(kept, [{ ...caller, manner: 'accepted' }, {}], counting)).toEqual(wrong);
  const late = { kind: 'requested', what: 'limited', name: 'x/1', outcome: 'ok', sinceUs: 6_000 };
  expect(judged(kept, [caller, { outcomes: [] }], [...counting, late])).toEqual(wrong);

  const judgedWith = (retryAfterSeconds) =>
    judged([kept, { runs: 1, perMs: 2_000 }], [{ ...caller, retryAfterSeconds }, {}], counting);
  expect([judgedWith(4), judgedWith(5)]).toEqual([[], [expect.stringMatching(/^has told x\/0/u)]]);
});

test('[CAP12] Retry-After lasts until a rate has room behind the held runs', () => {
  const fitting = (limit, earlier, more?) =>
    [0, 1, 2, 3, 4, 5, 6, 7].filter((retryAfterSeconds) => {
      const refused = { manner: 'synchronous', outcomes: ['too-many-runs'], retryAfterSeconds };
      return judged(limit, [...earlier, refused], more).length === 0;
    });
  const rate = { runs: 1, perMs: 2_000 };
  const looksWith = (controller, before, runs = []) => [
    { ...look([], 'x/0'), atUs: 0, controller: 1 },
    { ...look(runs, before), controller },
  ];
  const waiting = looksWith(1, 'x/2', [held(1, { heldBy: { limit: 0 } })]);
  expect(fitting(SLOT, [at(0)], looksWith(1, 'x/1'))).toEqual([1]);
  expect(fitting(rate, [at(0)], looksWith(1, 'x/1'))).toEqual([2, 3, 4]);
  expect(fitting(rate, [at(0)], looksWith(2, 'x/1'))).toEqual([1, 2, 3, 4]);
  expect(fitting(rate, [at(0), {}], waiting)).toEqual([4, 5, 6]);
});

test('[CAP13] a hand-over excuses no overlap with a call', () => {
  const handOver = [...NEW_TERM, { kind: 'hand-over', atUs: 2_000 }];
  const call = { manner: 'beside', ...at(0) };
  expect(judged(SLOT, [call, at(20)], handOver)).toEqual([]);
  expect(judged(SLOT, [call, at(5, 200)], handOver)).toEqual(['has run x/0 and x/1 concurrently']);
});

test('[FULL1] [SIM28] only a full queue refuses a 202 without a fault', () => {
  const scenario = { ...FAULT_FREE_SCENARIO, budgets: { queue: { waitingMax: 2 } } };
  const kindsAt = (waiting?: number) => {
    const history = [
      { kind: 'waited', atUs: 1, sinceUs: 0, failure: { type: 'overloaded' }, waiting },
    ];
    return [...checkBudgets(history, scenario), ...checkLiveness(history, scenario)].map(
      ({ kind }) => kind,
    );
  };
  expect([kindsAt(2), kindsAt(1), kindsAt()]).toEqual([[], ['queue-budget'], ['needless-failure']]);
  const accepted = { kind: 'requested', what: 'limited', name: 'x/0', isAccepted: true };
  expect(
    checkBudgets([{ ...look([], 'x/0'), waiting: 4, gauge: 4 }, accepted], scenario),
  ).toHaveLength(1);
  expect(checkBudgets([{ ...look([]), waiting: 0, gauge: 1 }], scenario)).toHaveLength(1);
});

test('[FULL2] a resumed run has to end', () => {
  const stuck = { kind: 'looked-up', name: 'x/0', status: 'suspended', isLast: true };
  expect(judged(SLOT, [{ manner: 'synchronous' }], [stuck])).toEqual(['has left x/0 suspended']);
});

test('[SIM34] a rate that has room may hold a run only in the instant in which a process pause ends', () => {
  const processPause = { kind: 'disturbance', isProcessPause: true, atUs: 200_000, untilUs: 2e6 };
  const heldAt = (atUs: number, more = {}) =>
    judged(
      RATE,
      [at(0), at(3_000)],
      [
        { ...processPause, ...more },
        { ...look([held(1, { heldBy: { limit: 0 } })]), atUs },
      ],
    );
  const spurious = ['has held x/1, although the limit 0 had a place'];
  expect(heldAt(2e6)).toEqual([]);
  expect(heldAt(2e6, { isProcessPause: false })).toEqual(spurious);
  expect(heldAt(2e6 + 1)).toEqual(spurious);
  expect(heldAt(2e6, { atUs: 1e6 })).toEqual(spurious);
});

test('[CAP3] a try that has begun and has not committed counts for the rate that its repeat meets', () => {
  const caller = { manner: 'keyed', outcomes: ['storage-full'] };
  const repeat = [
    { kind: 'requested', what: 'limited', name: 'x/0', outcome: 'too-many-runs' },
  ].map((entry) => ({ ...entry, sinceUs: 9_000, atUs: 10_000, retryAfterSeconds: 1 }));
  const wrong = ['has refused x/0, although every limit had a place'];
  expect(judged(RATE, [{ ...caller, first: [1] }], repeat)).toEqual([]);
  expect(judged(RATE, [caller], repeat)).toEqual(wrong);
  expect(judged(SLOT, [{ ...caller, first: [1] }], repeat)).toEqual(wrong);
});
