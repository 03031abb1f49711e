// Each exception of the simulator's checks: the history that it accepts, and the nearest one that is refused.
import { expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { effectKeysOf } from '../schedule/service-steps.ts';
import {
  acknowledged,
  alarmsIn,
  answered,
  arrives,
  asks,
  begins,
  commits,
  counter,
  dotted,
  gets,
  got,
  joined,
  puts,
  reads,
  restarts,
  rests,
  scans,
  served,
  stamped,
  writes,
} from '../testkit/small-history.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';
import { checkAccepted } from './check-accepted.ts';
import { checkLiveness } from './check-liveness.ts';
import { lostAttemptsIn } from './lost-attempts.ts';

const atUs = 0;
const [valueOne, valueTwo] = [stamped('"one"', 1), stamped('"two"', 2)];
const [once, twice] = [counter({ a: 1 }, { a: 1 }), counter({ a: 2 }, { a: 2 })];
const compacted = counter({ former: 2 }, { former: 2 });
const addedTwice = [commits('i', once), commits('j', twice)];
const machines = { count: 3, leaseMs: 4_000, faults: [] };

const invoke = (invocation, more = {}) => ({
  do: 'invoke',
  invocation,
  dag: 'fan-in',
  level: 'causal',
  ...more,
});
const unanswered = (invocation, why = 'server-lost') => ({
  kind: 'unanswered',
  atUs,
  client: 0,
  invocation,
  why,
});

test('[SIM1] after a start a get may have the former clock of just the value that storage held', () => {
  expect(alarmsIn([addedTwice, restarts(twice), gets(1, twice)])).toEqual([]);
  expect(alarmsIn([addedTwice, restarts(twice), gets(1, once)])).toEqual(['stale-get']);
  const third = commits('k', counter({ former: 2, b: 1 }, { former: 2, b: 1 }));
  expect(alarmsIn([addedTwice, restarts(twice), third, gets(1, twice)])).toEqual(['stale-get']);
});

test('[SIM2] a get that a start overtakes covers what was told before it, in either form', () => {
  const overtaken = (found) => [
    commits('i', once),
    asks(1),
    commits('j', twice),
    restarts(twice),
    got(1, found),
  ];
  expect(alarmsIn(overtaken(once))).toEqual([]);
  expect(alarmsIn(overtaken(compacted))).toEqual([]);
  expect(alarmsIn(overtaken(undefined))).toEqual(['stale-get']);
  expect(alarmsIn([addedTwice, asks(1), restarts(twice), got(1, once)])).toEqual(['stale-get']);
});

test('[SIM2] later gets need the writes that such a get has found, but not their former contexts', () => {
  const [kept, lean] = [dotted('"x"', 'a 2', { b: 1 }), dotted('"x"', 'a 2')];
  const held = joined(kept, dotted(null, 'expiry 1'));
  const before = [commits('i', kept), asks(1)];
  expect(alarmsIn([before, restarts(held), got(1, kept), gets(2, lean)])).toEqual([]);
  const newer = dotted('"y"', 'd 1', { a: 2 });
  const overtaken = [before, restarts(held), begins('k'), writes('k', newer), got(1, newer)];
  expect(alarmsIn([overtaken, gets(2, lean)])).toEqual(['stale-get']);
});

test('[SIM3] a scan leaves out a key only if a delete or an expiry may be its last write', () => {
  const deleting = (timestamp) => [
    asks(9, stamped(null, timestamp)),
    arrives(stamped(null, timestamp)),
  ];
  expect(alarmsIn([puts(1, valueTwo), deleting(3), scans(2)])).toEqual([]);
  expect(alarmsIn([puts(1, valueTwo), deleting(1), scans(2)])).toEqual(['stale-get']);
  const overtaken = puts(1, valueTwo, { version: { lww: 3 } });
  expect(alarmsIn([deleting(3), overtaken, scans(2)])).toEqual([]);
  expect(alarmsIn([deleting(1), overtaken, scans(2)])).toEqual(['stale-get']);
  expect(alarmsIn([commits('i', dotted('"x"', 'a 1', {}, { expiresAtMs: 5 })), scans(1)])).toEqual(
    [],
  );
  expect(alarmsIn([commits('i', dotted('"x"', 'a 1')), scans(1)])).toEqual(['stale-get']);
});

test('[SIM3] of two writes with one timestamp, the expiring one counts only if it wins the tie', () => {
  const alarmsWith = (lasting, expiring) =>
    alarmsIn([
      commits('i', stamped('"x"', 2, { writer: lasting })),
      commits('j', stamped('"y"', 2, { writer: expiring, expiresAtMs: 5 })),
      scans(1),
    ]);
  expect(alarmsWith('w1.2', 'w1.4')).toEqual([]);
  expect(alarmsWith('w1.4', 'w1.2')).toEqual(['stale-get']);
});

test('[SIM4] a put without an answer, or with 503, may take effect or not', () => {
  for (const open of [
    [asks(1, valueOne), arrives(valueOne)],
    puts(1, valueOne, { failure: 'unavailable' }),
  ]) {
    expect(alarmsIn([open, gets(2, valueOne), rests(valueOne)])).toEqual([]);
    expect(alarmsIn([open, rests('absent')])).toEqual([]);
    expect(alarmsIn([open, gets(2, valueOne), gets(3)])).toEqual(['stale-get']);
  }
  expect(alarmsIn([puts(1, valueOne), rests('absent')])).toEqual(['lost-write']);
  expect(alarmsIn([puts(1, valueOne, { failure: 'storage-full' }), rests(valueOne)])).toEqual([
    'resurrected',
  ]);
});

test('[SIM5] the copy of a put after a start is no new write, if the put is stored or not acknowledged', () => {
  const sent = [asks(1, valueOne), arrives(valueOne)];
  const answer = acknowledged(1, valueOne);
  expect(alarmsIn([sent, restarts(valueOne), arrives(valueOne), answer, rests(valueOne)])).toEqual(
    [],
  );
  expect(alarmsIn([sent, restarts(), arrives(valueOne), rests('absent')])).toEqual([]);
  expect(alarmsIn([sent, restarts(), arrives(valueOne), answer, rests('absent')])).toEqual([
    'lost-write',
  ]);
  expect(alarmsIn([sent, restarts(), arrives(valueOne), rests(valueOne)])).toEqual(['resurrected']);
});

test('[SIM6] two puts on the condition of absence succeed only with a delete between them', () => {
  const [first, second] = [
    puts(1, valueOne, { ifTag: '' }),
    puts(3, stamped('"three"', 3), { ifTag: '' }),
  ];
  expect(alarmsIn([first, puts(2, stamped(null, 2)), second])).toEqual([]);
  expect(alarmsIn([first, puts(2, valueTwo), second])).toEqual(['two-with-one-tag']);
});

test('[SIM7] what an ended machine runs is left out, unless it succeeds', () => {
  const run = [
    begins('i'),
    restarts(),
    { kind: 'left-out', atUs, machine: 'h1.1', invocation: 'i', attempt: 1 },
  ];
  expect(alarmsIn([run, unanswered('i')])).toEqual([]);
  expect(alarmsIn([run, answered('i')])).toEqual(['answer-after-end']);
});

test('[SIM8] only a server that is lost owes no answer', () => {
  const scenario = { clients: [[invoke('i')]] };
  expect(alarmsIn([begins('i'), unanswered('i')], scenario)).toEqual([]);
  expect(alarmsIn([begins('i'), unanswered('i', 'silence')], scenario)).toEqual(['answers']);
});

test('[SIM8] a session does not continue from an answer that its client has missed', () => {
  const scenario = { clients: [[invoke('i'), invoke('j', { continuesSession: true })]] };
  const [first, blind] = [
    commits('i', dotted('"x"', 'a 1')),
    [begins('j'), reads('j', 'absent'), answered('j')],
  ];
  expect(alarmsIn([first, unanswered('i'), blind], scenario)).toEqual([]);
  expect(alarmsIn([first, blind], scenario)).toContain('read-your-writes');
});

test("[SIM9] a cache's answer that no function receives is no read", () => {
  const put = dotted('"x"', 'a 1');
  const before = [commits('i', put), begins('j'), reads('j', put, '"x"')];
  expect(alarmsIn([before, served('j', 'absent')])).toEqual([]);
  expect(alarmsIn([before, reads('j', 'absent')])).toContain('monotonic-reads');
});

test('[SIM10] a delete absorbs a merge that it has not seen, unless it is refused', () => {
  const [gone, merge] = [counter({}, { a: 1, c: 1 }, 5), counter({ a: 1, b: 1 }, { a: 1, b: 1 })];
  const both = (failure) => [commits('i', once), commits('j', merge), commits('k', gone, failure)];
  expect(alarmsIn([both(), rests(joined(merge, gone))])).toEqual([]);
  expect(alarmsIn([both('function-error'), rests(joined(merge, gone))])).toEqual(['resurrected']);
});

test('[SIM10] a refused delete absorbs nothing, although the state at rest covers its dot and its epoch', () => {
  const [first, refused] = [counter({}, { a: 1, b: 1 }, 5), counter({}, { a: 1, c: 1 }, 6)];
  const last = counter({}, { a: 1, b: 1, c: 2 }, 7);
  const tombstone = dotted(null, 'd 9');
  const reading = (found) => [
    [commits('i', once), commits('refused', refused, 'function-error'), commits('first', first)],
    commits('other', tombstone),
    [begins('j'), reads('j', found), answered('j')],
    [commits('last', last), rests(joined(last, tombstone))],
  ];
  const scenario = { clients: [[invoke('i'), invoke('j', { continuesSession: true })]] };
  expect(alarmsIn(reading(joined(first, tombstone)), scenario)).toEqual([]);
  expect(alarmsIn(reading(tombstone), scenario)).toContain('read-your-writes');
});

test('[SIM10] an LWW put replaces nothing through a refused delete', () => {
  const [tombstone, put] = [dotted(null, 'a 1'), stamped('"new"', 9)];
  const gone = joined(counter({}, { b: 2 }, 5), tombstone);
  const beside = (failure) => [
    [commits('i', tombstone), commits('j', gone, failure), puts(1, put)],
    [begins('k'), reads('k', joined(put, tombstone), '"new"'), answered('k')],
  ];
  expect(alarmsIn(beside('lattice-mismatch'))).toEqual([]);
  expect(alarmsIn(beside())).toEqual(['sibling-growth']);
});

test("[SIM11] a cache's cut may go back only by its crash, and has no own or early read", () => {
  const level = 'multi-key-causal';
  const access = {
    atUs,
    attempt: 1,
    node: 'f',
    worker: 'w1',
    key: 'k',
    outcome: 'hit',
    rule: 'cut',
  };
  const newer = { kind: 'read', ...access, invocation: 'i', version: { a: 2 } };
  const thenOlder = (...before) => [
    begins('i', level),
    begins('j', level),
    before,
    { ...newer, invocation: 'j', version: { a: 1 } },
  ];
  expect(alarmsIn(thenOlder(newer))).toEqual(['causal-read']);
  expect(alarmsIn(thenOlder(newer, { kind: 'crash', atUs, machine: 'w1' }))).toEqual([]);
  expect(alarmsIn(thenOlder(newer, { kind: 'crash', atUs, machine: 'w2' }))).toEqual([
    'causal-read',
  ]);
  expect(alarmsIn(thenOlder({ ...newer, isEarly: true }))).toEqual([]);
  expect(alarmsIn(thenOlder({ ...newer, kind: 'write', dependencies: {} }, newer))).toEqual([]);
});

test('[SIM12] a value outlives its time only if a wall clock has jumped', () => {
  const put = dotted('"x"', 'a 1', {}, { expiresAtMs: 5 });
  const jump = { id: 'jump', kind: 'clock-jump', machine: 'w1', atMs: 0, byMs: 3_600_000 };
  expect(alarmsIn([commits('i', put), rests(put)], { faults: [jump] })).toEqual([]);
  expect(alarmsIn([commits('i', put), rests(put)])).toEqual(['not-expired']);
});

test('[SIM35] under a kept clock, a value at rest is overdue by less than two seconds', () => {
  const overdueBy = (ms, scenario) => {
    const put = dotted('"x"', 'a 1', {}, { expiresAtMs: WALL_START_MS - ms });
    return alarmsIn([commits('i', put), rests(put)], scenario);
  };
  const jump = { id: 'jump', kind: 'clock-jump', machine: 'w1', atMs: 0, byMs: -3_600_000 };
  const kept = { clockWaitMs: 7_000, faults: [jump] };
  expect(overdueBy(1_999, kept)).toEqual([]);
  expect(overdueBy(2_000, kept)).toEqual(['not-expired']);
  expect(overdueBy(1_999, {})).toEqual(['not-expired']);
});

test('[SIM13] a version in the engine shrinks only at a start', () => {
  const stored = (capsule) => ({ kind: 'stored', atUs, key: 'k', capsule });
  expect(alarmsIn([addedTwice, stored(twice), restarts(twice), stored(compacted)])).toEqual([]);
  expect(alarmsIn([addedTwice, stored(twice), stored(compacted)])).toEqual(['overwritten']);
});

test('[SIM13] a set lacks members of a version that it covers only after a delete', () => {
  const set = (element, count, epoch = 0) => ({
    ...counter({}, { a: count }, epoch),
    kind: 'set',
    elements: new Set([element]),
  });
  const first = [begins('i'), served('i', set('1', 1))];
  expect(alarmsIn([first, rests(set('2', 3, 5))])).toEqual([]);
  expect(alarmsIn([first, rests(set('2', 3))])).toEqual(['wrong-value']);
});

test("[SIM14] a retried invocation's 503 or 507 leaves its outcome open, and no other failure does", () => {
  const plan = new Map([['f', new Map([['plan', { value: [{ add: 'added' }] }]])]]);
  const scenario = { clients: [[invoke('i', { arguments: plan, idempotencyKey: 'i' })]], machines };
  const final = { kind: 'final', atUs, client: 0, key: 'added', version: {}, value: '1' };
  const retried = (failure) => [
    begins('i'),
    unanswered('i'),
    begins('i~2'),
    answered('i~2', failure),
    final,
  ];
  expect(alarmsIn(retried('unavailable'), scenario)).not.toContain('counter');
  expect(alarmsIn(retried('storage-full'), scenario)).not.toContain('counter');
  expect(alarmsIn([begins('i'), answered('i', 'storage-full'), final], scenario)).toContain(
    'counter',
  );
  expect(alarmsIn(retried('function-error'), scenario)).toContain('counter');
  expect(alarmsIn([begins('i'), answered('i', 'unavailable'), final], scenario)).toContain(
    'counter',
  );
});

test('[SIM10] of two deletes that begin one epoch, a read shows the one whose dot it has', () => {
  const [kept, refused] = [counter({}, { a: 1, b: 1 }, 5), counter({}, { a: 1, c: 1 }, 5)];
  const put = dotted('"x"', 'd 1');
  const reading = (gone) => [
    [commits('i', once), commits('kept', kept), commits('refused', refused, 'function-error')],
    [commits('put', put), begins('j'), reads('j', joined(put, gone), '"x"'), answered('j')],
  ];
  expect(alarmsIn(reading(kept))).toEqual([]);
  expect(alarmsIn(reading(refused))).toEqual(['dirty-read']);
});

test('[SIM17] a later dot of its writer is not proof of an unanswered write that the engine never took', () => {
  const lost = dotted(
    '"lost"',
    'a 2',
    {},
    { dependencies: new Map([['other', new Map([['a', 1]])]]) },
  );
  const later = dotted('"later"', 'a 3', { a: 2 });
  const [servedOther, seenOther] = reads('reader', 'absent');
  const after = (...stored) => [
    [
      begins('i'),
      { ...writes('i', dotted('"cause"', 'a 1')), key: 'other' },
      writes('i', lost),
      unanswered('i'),
    ],
    stored.map((capsule) => ({ kind: 'stored', atUs, key: 'k', capsule })),
    [commits('j', later), begins('reader'), reads('reader', later, '"later"')],
    [
      Object.assign(servedOther, { key: 'other' }),
      Object.assign(seenOther, { keys: ['other'] }),
      answered('reader'),
    ],
  ];
  const scenario = { clients: [[invoke('i')]], machines };
  expect(alarmsIn(after(), scenario)).toEqual([]);
  expect(alarmsIn(after(lost), scenario)).toEqual(['below-dependency']);
});

test('[SIM17] an attempt is not the author of the dot that a compaction has made', () => {
  const deletes = writes('i', counter({}, { former: 2, a: 1 }, 1));
  const stored = (clock) => ({ kind: 'stored', atUs, key: 'k', capsule: counter({}, clock, 1) });
  const lostAfter = (clock) => [
    ...lostAttemptsIn([restarts(twice), deletes, stored(clock)].flat()),
  ];
  expect(lostAfter({ former: 2, a: 2 })).toEqual(['i.1']);
  expect(lostAfter({ former: 2, a: 1 })).toEqual([]);
});

test('[SIM27] an accepted run may end with a fact only beside a synchronous twin', () => {
  const values = new Map(effectKeysOf('x').map((key) => [key, '1']));
  const request = (what) => ({ kind: 'requested', atUs, what, name: 'x', outcome: 'ok' });
  const output = '{"type":"answer-not-kept"}';
  const end = [
    { kind: 'looked-up', atUs, name: 'x', run: 'i', status: 'failed', output, isLast: true },
    { kind: 'effects', atUs, healedAtMs: 0, values },
  ];
  expect(checkAccepted([request('twin'), request('accept'), ...end])).toEqual([]);
  expect(checkAccepted([request('accept'), ...end])).toMatchObject([{ kind: 'accepted-status' }]);
});

test('[STO50] a repeat gets the first answer, or a fact if the budget is small, and never runs', () => {
  const repeat = (more) => ({ kind: 'repeat', atUs, first: 'i', answeredAs: 'i', ...more });
  const fact = repeat({ failure: 'answer-not-kept' });
  const answerBudgets = { smallBytes: 0, mainBytes: 1, spaceBytes: 1, allSpacesBytes: 2 };
  expect(alarmsIn([repeat({}), fact], { answerBudgets })).toEqual([]);
  expect(alarmsIn([fact])).toEqual(['repeat']);
  expect(alarmsIn([repeat({ answeredAs: 'i~9' })], { answerBudgets })).toEqual(['repeat']);
});

test('[SIM37] a run whose 503 calls its outcome unknown may have committed, and no other failed run', () => {
  const scenario = { clients: [[invoke('i')]] };
  const refused = commits('i', valueOne, 'unavailable');
  const unknown = [
    refused[0],
    refused[1],
    { ...answered('i', 'unavailable'), isOutcomeUnknown: true },
  ];
  for (const rest of [valueOne, 'absent'])
    expect(alarmsIn([unknown, rests(rest)], scenario)).toEqual([]);
  expect(alarmsIn([refused, rests(valueOne)], scenario)).toEqual(['resurrected']);
});

test('[SIM38] a caller may wait for the turn of its run in a full queue, but not for a 202', () => {
  const span = { sinceUs: 0, atUs: 10_000_000 };
  const waited = (waiting, beginsAtUs) => [
    { kind: 'waited', ...span, client: 0, key: 'call', isAnswered: true, waiting },
    { kind: 'requested', ...span, what: 'limited', name: 'call', outcome: 'ok', run: 'r' },
    { kind: 'service-call', atUs: beginsAtUs, run: 'r', name: 'first' },
  ];
  const scenario = { ...FAULT_FREE_SCENARIO, budgets: { capacity: 2 } };
  const hangs = (history) => checkLiveness(history, scenario).length;
  expect(hangs(waited(21, 9_900_000))).toBe(0);
  expect([waited(1, 9_900_000), waited(21, 10_100_000), waited(21, 1_000)].map(hangs)).toEqual([
    1, 1, 1,
  ]);
});

test("[SIM45] an order's resume may be refused as too late, but only after its wait's timeout", () => {
  const ordered = {
    kind: 'requested',
    sinceUs: 0,
    atUs: 1,
    what: 'order',
    name: 'x',
    outcome: 'ok',
  };
  const fault = { kind: 'disturbance', atUs: 10, untilUs: 20_000_000 };
  const alarms = (endUs, endedBy, others = [fault]) => {
    const failure = { type: 'already-resumed', detail: 'ok cannot be resumed.', endedBy };
    const refused = {
      kind: 'waited',
      sinceUs: endUs - 1,
      atUs: endUs,
      client: 0,
      key: 'x',
      isAnswered: true,
      failure,
    };
    return checkLiveness([ordered, ...others, refused], FAULT_FREE_SCENARIO).length;
  };
  expect(alarms(31_000_000, 'timeout')).toBe(0);
  expect([alarms(29_000_000, 'timeout'), alarms(31_000_000, 'link')]).toEqual([1, 1]);
  expect(alarms(31_000_000, 'timeout', [])).toBe(1);
  const retried = { ...ordered, what: 'retry', run: 'r', sinceUs: 30_000_000, atUs: 30_000_001 };
  expect(alarms(31_000_000, 'timeout', [fault, retried])).toBe(1);
});

test('[SIM39] a resume by name may get 503 behind a backlog, but not from an idle controller', () => {
  const span = { sinceUs: 0, atUs: 3_000_000 };
  const failure = { type: 'unavailable', detail: 'Try again.' };
  const refused = (savesMs, what = 'chat message') => [
    ...savesMs.map((ms) => ({ kind: 'controller-saved', atUs: ms * 1_000, term: 1, keys: [] })),
    { kind: 'waited', ...span, client: 0, key: 'chat', isAnswered: true, failure },
    { kind: 'requested', ...span, what, name: 'chat', outcome: 'unavailable' },
  ];
  const alarms = (history) => checkLiveness(history, FAULT_FREE_SCENARIO).length;
  expect(alarms(refused([700, 1_400, 2_100]))).toBe(0);
  expect([refused([700, 1_400]), refused([700, 1_400, 2_100], 'cancel')].map(alarms)).toEqual([
    1, 1,
  ]);
});
