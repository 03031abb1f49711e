// Every event in every state of an accepted run, without a store or a timer.
import { describe, expect, test } from 'vitest';
import { makeRun, QUEUED, SEGMENT } from '../testkit/test-runs.ts';
import { step } from './step.ts';

const NOW = 1_000_000;
const now = {
  ...{ nowMs: NOW, random: () => 1, handlerOf: () => undefined },
  ...{ isShielded: () => false, requestLogOf: () => undefined, noticeOf: () => undefined },
  ...{ hasRoom: () => true, isHeld: () => false, isOnHold: () => false },
  keyedRequestsOf: () => undefined,
  forRetryOf: () => undefined,
  openMarksOf: () => [],
};
const machine = { id: 'm2', incarnation: 1, address: '' };
const FAULT = { type: 'unavailable', detail: 'A worker died.' };
const retry = { failure: FAULT, attempts: 6, atMs: NOW };
const open = (path, untilMs = NOW + 5_000) => [path, { status: 'waiting', untilMs }];

const RESULT = {
  ...{ invocation: 'r~2', consistency: 'lww', attempts: 1, durationUs: 1 },
  ...{ results: new Map([['ship', '1']]), sessionToken: 'token' },
};
const CHECKPOINT = { ...RESULT, results: new Map(), checkpoint: new Map([open('next')]) };

/** A run in its second segment, with the wait `ok` open. */
const waiting = (state, { untilMs = NOW + 5_000, ...more } = {}) =>
  makeRun(state, { given: new Map([open('ok', untilMs)]), waiting: { segment: 2, ...more } });

const STATES = {
  held: waiting({ status: 'held', segment: SEGMENT }),
  queued: waiting(QUEUED),
  running: waiting({ status: 'running', segment: { ...SEGMENT, machine } }),
  paused: waiting({ status: 'paused', segment: { ...SEGMENT, retry } }),
  recalling: waiting({ status: 'recalling', segment: SEGMENT }),
  saving: waiting({ status: 'saving', segment: SEGMENT, answer: CHECKPOINT }),
  suspended: waiting({ status: 'suspended' }, { untilMs: NOW + 1 }),
  ended: makeRun({ status: 'ended' }, { hasRequest: false, waiting: { segment: 2 } }),
};

const resumed = (node = 'ok') => ({ type: 'resumed', node, resume: { value: '1', by: 'link' } });
const answered = (answer) => ({ type: 'answered', answer });
const CANCELLED = { type: 'cancelled', isDurable: true };

/** The next state, then the write, then the effects. */
function outline(before, event, stepContext = now) {
  const { run, write, effects = [], refusal } = step(before, event, stepContext);
  if (refusal !== undefined) return refusal.type;
  if (run === before && write === undefined && effects.length === 0) return '-';
  const saved = write === undefined ? [] : `(${write.type})`;
  return [run?.state.status ?? 'gone', saved, effects.map(({ type }) => type)].flat().join(' ');
}

// The expected result of each event in each state. A state that is not listed ignores the event.
const ENDS = 'ended (answer) end';
const SUSPENDS = 'suspended (record) checkpoint';
const ROWS = [
  [
    { type: 'dispatched', machine },
    { queued: 'running', running: 'running' },
  ],
  [{ type: 'unanswered', mayRun: true }, { running: 'running' }],
  [
    { type: 'unsendable', failure: FAULT },
    { queued: ENDS, running: ENDS },
  ],
  [answered(RESULT), { running: ENDS }],
  [answered(CHECKPOINT), { running: SUSPENDS }],
  [answered({ ...RESULT, failure: FAULT }), { running: 'paused wake' }],
  [{ type: 'recalled', answer: undefined }, { recalling: 'queued' }],
  [{ type: 'recalled', answer: RESULT }, { recalling: ENDS }],
  [{ type: 'recalled', answer: CHECKPOINT }, { recalling: SUSPENDS }],
  [{ type: 'due' }, { paused: 'queued', saving: SUSPENDS, suspended: 'suspended (record)' }],
  [{ type: 'limited' }, { held: 'queued' }],
  [{ type: 'released' }, {}],
  [
    resumed(),
    {
      held: 'held (record)',
      ...{ queued: 'queued (record)', running: 'running (record)', paused: 'paused (record)' },
      ...{ recalling: 'recalling (record)', saving: 'saving (record)' },
      ...{ suspended: 'queued (record) begin', ended: 'already-resumed' },
    },
  ],
  [
    CANCELLED,
    {
      held: ENDS,
      ...{ queued: ENDS, running: 'running (record) cancel', paused: 'recalling (record) recall' },
      ...{ recalling: 'recalling (record)', saving: 'saving (record)', suspended: ENDS },
    },
  ],
  [
    { type: 'cancelled', isDurable: false },
    {
      held: ENDS,
      ...{ queued: ENDS, running: 'running cancel', paused: 'recalling recall' },
      ...{ recalling: 'recalling', saving: 'saving' },
    },
  ],
  [{ type: 'forgotten' }, { ended: 'gone (removal) discard' }],
];

test.each(ROWS)('each state takes %j', (event, expected) => {
  for (const [name, run] of Object.entries(STATES))
    expect([name, outline(run, event)]).toEqual([name, expected[name] ?? '-']);
});

test('every path into the queue goes through the limits', () => {
  const full = { ...now, isHeld: () => true };
  for (const [name, event, expected] of [
    ['queued', { type: 'accepted', entries: [] }, 'held (record)'],
    ['queued', { type: 'limited' }, 'held'],
    ['queued', { type: 'dispatched', machine }, 'held'],
    ['held', { type: 'limited' }, '-'],
    ['running', { type: 'limited' }, '-'],
    ['recalling', { type: 'recalled', answer: undefined }, 'held'],
    ['suspended', resumed(), 'held (record) begin'],
  ])
    expect([name, outline(STATES[name], event, full)]).toEqual([name, expected]);
});

test('a hold blocks every path into the queue, and every timeout', () => {
  const holding = { ...now, nowMs: NOW + 9, isOnHold: () => true };
  const onHold = waiting({ status: 'on-hold', segment: SEGMENT });
  for (const [run, event, expected] of [
    [STATES.queued, { type: 'accepted', entries: [] }, 'on-hold (record)'],
    [STATES.queued, { type: 'dispatched', machine }, 'on-hold'],
    [STATES.recalling, { type: 'recalled', answer: undefined }, 'on-hold'],
    [STATES.paused, { type: 'due' }, 'recalling recall'],
    [
      waiting({ ...QUEUED, segment: { ...SEGMENT, isRepeated: true } }),
      { type: 'dispatched', machine },
      'recalling recall',
    ],
    [
      waiting({ status: 'recalling', segment: { ...SEGMENT, retry } }),
      { type: 'recalled', answer: undefined },
      'on-hold',
    ],
    [STATES.recalling, { type: 'recalled', answer: RESULT }, ENDS],
    [STATES.running, answered(RESULT), ENDS],
    [STATES.suspended, resumed(), 'suspended (record)'],
    [STATES.suspended, { type: 'due' }, '-'],
    [onHold, { type: 'released' }, '-'],
    [onHold, CANCELLED, ENDS],
  ])
    expect([event, outline(run, event, holding)]).toEqual([event, expected]);
  expect(outline(onHold, { type: 'released' })).toBe('queued');
  expect(outline(onHold, { type: 'released' }, { ...now, isHeld: () => true })).toBe('held');
});

/** The last step of these events. */
const after = (run, ...events) =>
  events.reduce((last, event) => step(last.run, event, now), { run });

test('a new run is saved in the state in which it begins, with its pin and its schedule’s mark', () => {
  const [mark, copy] = ['mark', 'copy'].map((key) => ({ key, bytes: Uint8Array.of(1) }));
  const event = { type: 'accepted', entries: [mark], pin: { programKey: 'p', entries: [copy] } };
  expect(after(makeRun(QUEUED), event)).toMatchObject({
    run: { state: QUEUED, saved: { waiting: { segment: 1, programKey: 'p' } } },
    write: { entries: [mark, copy] },
  });
  const later = makeRun({ status: 'suspended' }, { waiting: { startAtMs: NOW + 7 } });
  expect(after(later, { type: 'accepted', entries: [] }).run.saved.waiting.dueMs).toBe(NOW + 7);
});

describe('when a cancellation races with another event', () => {
  test('the cancellation is too late if the run has a result', () => {
    expect(after(STATES.running, CANCELLED, answered(RESULT)).write.answer.failure).toBeUndefined();
  });

  test.each(['running', 'saving', 'recalling'])(
    'the checkpoint of a run that is %s ends it',
    (name) => {
      const events = { running: answered(CHECKPOINT), saving: { type: 'due' } };
      const last = events[name] ?? { type: 'recalled', answer: CHECKPOINT };
      expect(after(STATES[name], CANCELLED, last)).toMatchObject({
        write: { answer: { invocation: 'r', failure: { type: 'cancelled' } } },
        effects: [{ type: 'end', isUnreported: true }],
      });
    },
  );

  test('a fault counts only if storage has no commit of the run', () => {
    const asked = after(STATES.running, CANCELLED, answered({ ...RESULT, failure: FAULT }));
    const failureAfter = (answer) =>
      after(asked.run, { type: 'recalled', answer }).write.answer.failure;
    expect(failureAfter(undefined)).toMatchObject({ type: 'cancelled' });
    expect(failureAfter(RESULT)).toBeUndefined();
  });

  test('after a change of controller, the cancellation goes to the machine that still has the run', () => {
    const segment = { ...SEGMENT, machine, isCancelled: true };
    const found = waiting({ status: 'recalling', segment });
    expect(outline(found, { type: 'recalled', answer: undefined })).toBe('queued cancel');
  });

  test('a recovery that could not reach storage asks again', () => {
    const unsure = after(STATES.recalling, { type: 'recalled', answer: undefined, isUnsure: true });
    expect(outline(unsure.run, CANCELLED)).toBe('recalling (record) recall');
  });

  test('the cancellation refuses a resume', () => {
    expect(after(STATES.running, CANCELLED, resumed()).refusal.type).toBe('already-resumed');
  });
});

test('a resume value that arrives early ends its wait at any later checkpoint, and only once', () => {
  const early = after(STATES.running, resumed('third'), answered(CHECKPOINT), resumed('next'));
  expect(after(early.run, resumed('third')).refusal.type).toBe('already-resumed');
  const third = { ...CHECKPOINT, sessionToken: 'newer', checkpoint: new Map([open('third')]) };
  const { run } = after(early.run, { type: 'dispatched', machine }, answered(third));
  expect(run).toMatchObject({ state: QUEUED, saved: { waiting: { segment: 4, kept: new Map() } } });
  expect(run.saved.request).toMatchObject({ sessionToken: 'newer', isTokenBinding: true });
  expect(run.saved.request.given.get('third')).toMatchObject({ value: '1' });
});

test('a wait times out at its due time and not before, and is recorded with that time', () => {
  const at = (nowMs) => step(STATES.suspended, { type: 'due' }, { ...now, nowMs });
  expect(at(NOW).run.state.status).toBe('suspended');
  expect(at(NOW + 9)).toMatchObject({
    run: { state: QUEUED },
    write: { ends: [{ node: 'ok', by: 'timeout', atMs: NOW + 1 }] },
  });
});

test('a run whose queue is crowded stays suspended, and is due immediately', () => {
  const crowded = { ...now, hasRoom: () => false };
  const { run } = step(waiting({ status: 'suspended' }), resumed(), crowded);
  expect(run).toMatchObject({ state: { status: 'suspended' }, saved: { waiting: { dueMs: NOW } } });
  expect(outline(run, { type: 'due' }, crowded)).toBe('-');
  expect(outline(run, { type: 'due' })).toBe('queued (record) begin');
});

test('a delayed start that is due does not wait behind the queue of new runs, and is due only once', () => {
  const later = makeRun({ status: 'suspended' }, { waiting: { startAtMs: NOW } });
  const { run } = step(later, { type: 'due' }, { ...now, hasRoom: (line) => line !== 'f' });
  const checkpoint = answered({ ...CHECKPOINT, invocation: 'r' });
  expect(outline(after(run, { type: 'dispatched', machine }).run, checkpoint)).toBe(SUSPENDS);
});

test('a refused write neither loses a result nor acknowledges a request', () => {
  const ifRefused = (state, event) => step(STATES[state], event, now).ifRefused;
  expect(ifRefused('running', answered(RESULT))).toMatchObject({ effects: [{ type: 'end' }] });
  expect(ifRefused('running', answered(CHECKPOINT))).toMatchObject({
    run: { state: { status: 'saving', answer: CHECKPOINT } },
    effects: [{ type: 'wake' }],
  });
  expect(ifRefused('ended', { type: 'forgotten' })).toEqual({ run: undefined });
  for (const state of Object.keys(STATES))
    for (const event of [resumed(), CANCELLED]) expect(ifRefused(state, event)).toBeUndefined();
});

test('a run whose idempotency key another run has already used gets that run’s result, but not its wait', () => {
  const first = makeRun({ status: 'running', segment: SEGMENT });
  expect(after(first, answered({ ...RESULT, invocation: 'other' })).effects).toMatchObject([
    { answer: { invocation: 'r' }, first: { invocation: 'other' } },
  ]);
  const { failure } = after(first, answered({ ...CHECKPOINT, invocation: 'other' })).write.answer;
  expect(failure).toMatchObject({ type: 'cancelled', detail: expect.stringContaining('other') });
});

test('a failure is saved with its handler, and a cancelled segment passes on its checkpoint', () => {
  const handler = makeRun(QUEUED);
  const asked: unknown[] = [];
  const handlerOf = (_run, { failure }, committed) =>
    asked.push([failure.type, committed]) && handler;
  const failed = { ...RESULT, failure: { type: 'function-failed', detail: 'No.' } };
  const next = step(STATES.running, answered(failed), { ...now, handlerOf });
  expect(next).toMatchObject({
    run: { saved: { related: { handledBy: handler.saved.id } } },
    write: { type: 'answer', handler },
    effects: [{ type: 'handle', handler }, { type: 'end' }],
    ifRefused: { run: { state: { status: 'saving', answer: failed } } },
  });
  const cancelled = step(STATES.running, CANCELLED, now).run;
  expect(step(cancelled, answered(CHECKPOINT), { ...now, handlerOf }).effects).toMatchObject([
    { type: 'handle' },
    { type: 'end', committed: CHECKPOINT },
  ]);
  for (const answer of [RESULT, { ...failed, invocation: 'other' }])
    step(STATES.running, answered(answer), { ...now, handlerOf });
  expect(asked).toEqual([
    ['function-failed', undefined],
    ['cancelled', CHECKPOINT],
  ]);
});

test.each([
  [QUEUED, ENDS],
  [{ status: 'running', segment: { ...SEGMENT, machine } }, 'running (record) cancel'],
])('the cancellation of a run without a wait is saved, or else refused: %#', (state, expected) => {
  const { run, ifRefused } = step(makeRun(state), CANCELLED, now);
  expect(outline(makeRun(state), CANCELLED)).toBe(expected);
  expect([run.saved.isCancelled, ifRefused]).toEqual([true, undefined]);
});

test('[SHIELD1] a shielded run that is cancelled ends as cancelled if it fails', () => {
  const failure = { type: 'cancelled' };
  const shielded = { ...now, isShielded: () => true };
  const running = makeRun({ status: 'running', segment: { ...SEGMENT, machine } });
  const { run } = step(running, CANCELLED, shielded);
  const failed = { ...RESULT, failure: { type: 'function-failed', detail: 'Down.' } };
  expect(step(run, answered(failed), shielded).write.answer.failure).toMatchObject(failure);
});

test('[SHIELD1] a shielded segment that is cancelled continues after a fault, and ends at its checkpoint', () => {
  const shielded = { ...now, isShielded: () => true };
  for (const status of ['held', 'queued', 'paused']) {
    expect(outline(STATES[status], CANCELLED, shielded)).toMatch(
      /^(?:queued|held|paused) \(record\)$/u,
    );
    expect(outline(STATES[status], CANCELLED)).toMatch(/^(?:ended|recalling)/u);
  }
  const { run } = step(STATES.running, CANCELLED, shielded);
  const fault = answered({ ...RESULT, failure: FAULT });
  expect(outline(run, fault, shielded)).toBe('paused wake');
  expect(outline(run, fault)).toBe('recalling recall');
  expect(outline(run, answered(CHECKPOINT), shielded)).toBe('ended (answer) end');
});

describe('the controller reports the end of a run that it has taken over', () => {
  const takenOver = makeRun({ status: 'recalling', segment: { ...SEGMENT, isTakenOver: true } });

  test('when it cancels the run in the queue, since the run may have sent requests', () => {
    const { effects } = after(takenOver, { type: 'recalled', answer: undefined }, CANCELLED);
    expect(effects).toMatchObject([{ type: 'end', isUnreported: true }]);
    expect(after(makeRun(QUEUED), CANCELLED).effects).toMatchObject([{ isUnreported: false }]);
  });

  test('when the store at first refuses the run’s recalled failure', () => {
    const failure = { type: 'function-failed', detail: 'No.' };
    const recalled = { type: 'recalled', answer: { ...RESULT, invocation: 'r', failure } };
    const { ifRefused } = step(takenOver, recalled, { ...now, noticeOf: () => ({ entry: {} }) });
    expect(after(ifRefused.run, { type: 'due' }).effects).toMatchObject([{ isUnreported: true }]);
  });
});
