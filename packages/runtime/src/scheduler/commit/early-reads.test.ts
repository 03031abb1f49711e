// Nothing leaves an attempt before storage has confirmed the values that it has read early.
import { emptySession } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { EarlyReads, mayReadEarly } from './early-reads.ts';

const versionsOf = (counters: Record<string, number>) =>
  new Map(Object.entries(counters).map(([key, counter]) => [key, new Map([['w1', counter]])]));

const VERSIONS = versionsOf({ a: 1, b: 2 });
const LOST = { type: 'unavailable', detail: '' };

function start() {
  const [log, answers]: [string[], ((failure?: object) => void)[]] = [[], []];
  const run = { id: 'run', attempt: { state: { status: 'running' } } };
  const early = new EarlyReads({
    validate: (versions, then) =>
      void (log.push(`validate ${[...versions.keys()].join()}`), answers.push(then)),
    onDurable: () => log.push('durable'),
    onLost: () => log.push('lost'),
  });
  /** A released message repeats the check, as it does in the scheduler. */
  const send = (name: string, how = 'holds') =>
    void (early[how](run, () => send(name, how)) || log.push(name));
  const inConvoy = () => {
    early.beginAhead(run);
    early.onReported(run, VERSIONS);
  };
  return {
    early,
    run,
    log,
    send,
    inConvoy,
    answer: (failure?: object) => answers.shift()?.(failure),
  };
}

test('an attempt without early values is never held', () => {
  const { early, run, log, send } = start();
  early.begin(run, new Map());
  early.onReported(run, VERSIONS);
  early.onWaitEnded(run);
  send('request');
  send('result', 'defers');
  expect([early.has(run), early.isAhead(run), log]).toEqual([false, false, ['request', 'result']]);
});

test('in a convoy, storage is asked once the locks are granted, and all output is released in order', () => {
  const { early, run, log, send, inConvoy, answer } = start();
  inConvoy();
  send('request');
  send('result', 'defers');
  expect([early.has(run), early.isAhead(run), log]).toEqual([true, true, []]);
  early.onWaitEnded(run);
  early.onWaitEnded(run);
  send('chunk');
  expect([early.isAhead(run), log]).toEqual([false, ['validate a,b']]);
  answer();
  expect([early.has(run), log]).toEqual([
    false,
    ['validate a,b', 'durable', 'request', 'result', 'chunk'],
  ]);
});

test('a result alone does not wait for storage', () => {
  const { early, run, log, send, inConvoy } = start();
  inConvoy();
  send('result', 'defers');
  early.onWaitEnded(run);
  expect(log).toEqual(['result']);
});

test('no output is released if an early value was lost', () => {
  const { early, run, log, send, inConvoy, answer } = start();
  inConvoy();
  early.onWaitEnded(run);
  send('request');
  answer(LOST);
  expect(log).toEqual(['validate a,b', 'lost']);
});

test('releases no output when the executor never reported its early reads', () => {
  const { early, run, log, send } = start();
  early.beginAhead(run);
  early.onWaitEnded(run);
  send('request');
  expect(log).toEqual(['lost']);
});

test('storage’s reply about an earlier attempt does not release the next attempt', () => {
  const { early, run, log, send, inConvoy, answer } = start();
  inConvoy();
  early.onWaitEnded(run);
  send('old');
  early.forget(run);
  inConvoy();
  send('new');
  answer();
  expect([early.has(run), log]).toEqual([true, ['validate a,b']]);
});

test('the held output of an ended attempt is dropped', () => {
  const { early, run, log, send, inConvoy, answer } = start();
  inConvoy();
  early.onWaitEnded(run);
  send('request');
  run.attempt.state.status = 'ended';
  answer();
  expect(log).not.toContain('request');
});

test.each([
  ['both', { a: 1, b: 2, c: 9 }, true],
  ['only one', { a: 1 }, false],
  ['one at another version', { a: 1, b: 3 }, false],
  ['none', {}, false],
])(
  'a commit that validates %s of the early values need not wait: %j, %s',
  (_, validated, expected) => {
    const { early, run, inConvoy } = start();
    const session = {
      ...emptySession('run', 1, 'lww'),
      ...(Object.keys(validated).length > 0 && { validated: versionsOf(validated) }),
    };
    expect(early.areValidatedBy(run, session)).toBe(true);
    early.beginAhead(run);
    expect(early.areValidatedBy(run, session)).toBe(false);
    inConvoy();
    expect(early.areValidatedBy(run, session)).toBe(expected);
  },
);

describe('an attempt may read early', () => {
  const PLAIN = {
    level: 'lww',
    request: {},
    contention: {},
    conflictKeys: new Set(),
    externalEffects: {},
  };

  test.each([
    [{}, true],
    [{ level: 'serializable', contention: { lost: {} } }, true],
    [{ level: 'multi-key-causal' }, false],
    [{ conflictKeys: new Set(['a']) }, false],
    [{ contention: { lost: { hasHeldRequest: true } } }, false],
    [{ contention: { waitsForSaves: true } }, false],
    [{ externalEffects: { senders: new Map() } }, false],
    [{ request: { isDryRun: true } }, false],
  ])('with %j: %s', (change, expected) => {
    expect(mayReadEarly({ ...PLAIN, ...change })).toBe(expected);
  });
});
