import type { ApiResult } from '@stormglass/client';
import type { DagInvocationBody } from '@stormglass/contract';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fakeBackend } from '../backend/testkit/fake-backend.ts';
import { sendTraffic } from './send-traffic.ts';
import { argumentsOfCall, inputErrors, type TrafficPlan } from './traffic-plan.ts';
import { trafficStoreOf } from './traffic-store.ts';

const CALL_MS = 100;
const field = (parameter: string) => ({
  id: `a-${parameter}`,
  node: 'a',
  parameter,
  isRequired: true,
});
const PLAN: TrafficPlan = {
  callers: 2,
  seconds: 10,
  fields: [field('n')],
  inputs: new Map([['a-n', '{n}']]),
  saved: new Map(),
  takesSaved: false,
};

const refusal = (type: string, status: number, retryAfterMs?: number): ApiResult<never> => ({
  ok: false,
  problem: { type, status, title: type, detail: type },
  ...(retryAfterMs !== undefined && { retryAfterMs }),
});

/** A server that takes 100 ms for a call, and answers call `n` with the session `s<n>` unless it refuses. */
function start(plan: Partial<TrafficPlan>, ...refusals: (ApiResult<never> | undefined)[]) {
  const bodies: DagInvocationBody[] = [];
  const backend = fakeBackend({
    async request(_method: string, _path: string, { body }: { readonly body?: unknown }) {
      const n = bodies.push(body as DagInvocationBody);
      await new Promise((resolve) => setTimeout(resolve, CALL_MS));
      return refusals[n - 1] ?? { ok: true, value: { session: `s${n}` } };
    },
  });
  void sendTraffic(backend, 'shop', { ...PLAN, ...plan });
  return { backend, bodies, traffic: () => trafficStoreOf(backend).getState() };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('each caller waits for its answer and keeps its own session, until the time is up', async () => {
  const { bodies, traffic } = start({});
  await vi.advanceTimersByTimeAsync(CALL_MS);
  expect(bodies).toEqual(
    [undefined, undefined, 's1', 's2'].map((session, index) => ({
      arguments: { a: { n: index + 1 } },
      session,
    })),
  );
  await vi.advanceTimersByTimeAsync(60_000);
  expect(bodies).toHaveLength(200);
  expect(traffic()).toMatchObject({ status: 'ended', answered: 200, elapsedMs: 10_000 });
  expect(vi.getTimerCount()).toBe(0);
});

test('Stop sends nothing more, and still counts the calls in progress', async () => {
  const { bodies, traffic } = start({ callers: 9 });
  traffic()?.stop();
  expect(traffic()).toMatchObject({ status: 'ended', answered: 0 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([bodies.length, traffic()?.answered]).toEqual([5, 5]);
});

test('a caller waits as long as Retry-After says, and a call that was put off is not a failure', async () => {
  const { bodies, traffic } = start(
    { callers: 1 },
    refusal('overloaded', 503, 2_000),
    refusal('unavailable', 503, 1_000),
    refusal('function-failed', 422),
  );
  await vi.advanceTimersByTimeAsync(CALL_MS + 1_999);
  expect(bodies).toHaveLength(1);
  expect(traffic()).toMatchObject({ pauses: 1, failed: 0 });
  await vi.advanceTimersByTimeAsync(2_000);
  expect(traffic()).toMatchObject({ status: 'sending', pauses: 2, failed: 2 });
  expect(traffic()?.lastFailure).toBe('function-failed');
});

test('a refusal that every call would meet ends the traffic; a lost session does not', async () => {
  const { bodies, traffic } = start(
    { callers: 1 },
    undefined,
    refusal('invalid-session', 400),
    refusal('dag-not-found', 404),
  );
  await vi.advanceTimersByTimeAsync(1_000);
  expect(bodies.map(({ session }) => session)).toEqual([undefined, 's1', undefined]);
  expect(traffic()).toMatchObject({ status: 'ended', lastFailure: 'dag-not-found' });
});

test('new traffic replaces the old, whose late answers do not count', async () => {
  const { backend, bodies, traffic } = start({ callers: 5 });
  void sendTraffic(backend, 'other', { ...PLAN, callers: 1 });
  await vi.advanceTimersByTimeAsync(CALL_MS * 1.5);
  expect(traffic()).toMatchObject({ dag: 'other', status: 'sending' });
  expect(bodies).toHaveLength(7);
});

test('each field takes its lines in turn, with the number of the call for {n}', () => {
  const fields = [field('item'), field('order')];
  const inputs = new Map([
    ['a-item', 'tea\n\npot-{n}\n'],
    ['a-order', '{"id": {n}}'],
  ]);
  expect([1, 2, 3].map((n) => argumentsOfCall({ fields, inputs }, n)?.['a'])).toEqual([
    { item: 'tea', order: { id: 1 } },
    { item: 'pot-2', order: { id: 2 } },
    { item: 'tea', order: { id: 3 } },
  ]);
  const faulty = new Map([['a-order', '1\n1e999']]);
  expect([...inputErrors({ fields, inputs: faulty }).keys()]).toEqual(['a-item', 'a-order']);
});

test('the calls take the saved inputs in turn, each as a whole', () => {
  const plan = {
    ...PLAN,
    fields: [field('n'), { ...field('note'), isRequired: false }],
    takesSaved: true,
    saved: new Map([
      ['plain', new Map([['a-n', '{n}']])],
      [
        'noted',
        new Map([
          ['a-n', '0'],
          ['a-note', 'gift'],
        ]),
      ],
    ]),
  };
  expect([1, 2, 3].map((n) => argumentsOfCall(plan, n))).toEqual([
    { a: { n: 1 } },
    { a: { n: 0, note: 'gift' } },
    { a: { n: 3 } },
  ]);
  const saved = new Map(plan.saved).set('empty', new Map());
  expect([...inputErrors({ ...plan, saved }).keys()]).toEqual(['a-n']);
});
