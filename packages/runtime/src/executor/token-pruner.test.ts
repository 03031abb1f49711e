import { clockOf, decodeSessionToken, encodeSessionToken, must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { ExecutorStage } from '../testkit/executor-stage.ts';

const VERSION = clockOf([['w1.1', 5]]);
const KEYS = Array.from({ length: 1_200 }, (_, n) => `k${n}`);

/** Starts an invocation that continues a session with these keys in its context. */
function continueSession(stage: ExecutorStage, keys: readonly string[], invocation = 'i1'): void {
  const session = { ...stage.session, invocation };
  const causalContext = new Map(keys.map((key) => [key, VERSION]));
  stage.start({ session, sessionToken: encodeSessionToken({ ...session, causalContext }) });
}

function replyStable(stage: ExecutorStage, isStable: (key: string) => boolean): void {
  for (const { request, keys } of stage.take('storage.stability')) {
    const clockFor = (key: string) => (isStable(key) ? VERSION : clockOf([['w1.1', 4]]));
    const stable = new Map(keys.map((key) => [key, clockFor(key)]));
    stage.executor.receive({ type: 'storage.stable', request, stable });
  }
}

/** Lets the function return without touching a key, and returns the keys that its token would name. */
function keysPassedOn(stage: ExecutorStage): string[] {
  must(stage.calls.at(-1), 'it was called').finished({ status: 'returned', value: '1' });
  const { session } = must(stage.take('executor.trigger')[0], 'it has triggered');
  return [...(decodeSessionToken(encodeSessionToken(session))?.causalContext.keys() ?? [])];
}

test('[EXEC9] stable versions are dropped from a session, even if no function touches their keys', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, KEYS);
  expect(stage.calls).toEqual([]);
  replyStable(stage, (key) => key !== 'k700');
  expect(keysPassedOn(stage)).toEqual(['k700']);
});

const MANY_KEYS = Array.from({ length: 10_500 }, (_, n) => `k${n}`);

test('[EXEC9] one attempt drops all stable versions of a very large session, batch by batch', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, MANY_KEYS);
  for (let batch = 0; batch < 2; batch += 1) {
    expect(stage.calls).toHaveLength(0);
    replyStable(stage, (key) => key !== 'k700');
  }
  expect(keysPassedOn(stage)).toEqual(['k700']);
});

test('[EXEC9] storage is not asked about further batches after a batch that was mostly unstable', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, MANY_KEYS);
  replyStable(stage, (key) => key === 'k0');
  expect(stage.take('storage.stability')).toEqual([]);
  expect(keysPassedOn(stage)).toHaveLength(MANY_KEYS.length - 1);
});

test('[EXEC9] a small session begins immediately', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, KEYS.slice(0, 32));
  expect(stage.take('storage.stability')).toEqual([]);
  expect(keysPassedOn(stage)).toHaveLength(32);
});

test('[EXEC9] if storage does not reply, the attempt begins with the whole session, and counts as busy until then', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, KEYS);
  stage.executor.receive({ type: 'executor.probe', invocation: 'i1', attempt: 1 });
  expect(stage.take('scheduler.progress')).toMatchObject([{ isBusy: true }]);
  stage.advance(250);
  expect(keysPassedOn(stage)).toHaveLength(KEYS.length);
});

test('[EXEC9] the pruner pauses after a request in which few versions were stable', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, KEYS);
  replyStable(stage, () => false);
  continueSession(stage, KEYS, 'i2');
  expect(stage.calls).toHaveLength(2);
  stage.advance(100);
  continueSession(stage, KEYS, 'i3');
  expect(stage.take('storage.stability')).not.toEqual([]);
});

test('[EXEC9] an attempt that is cancelled while storage is asked never begins', () => {
  const stage = new ExecutorStage('w1', 'causal');
  continueSession(stage, KEYS);
  stage.executor.receive({ type: 'executor.cancel', invocation: 'i1', attempt: 1 });
  replyStable(stage, () => true);
  expect(stage.calls).toEqual([]);
});
