import { expect, test } from 'vitest';
import * as z from 'zod';
import { encoded, topic } from '../protocol/topic.ts';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { Calls } from './calls.ts';
import { type PeerHandler, PeerUnreachable } from './peers.ts';

const sizes = z.map(z.string(), z.number());
const TOTAL = topic({
  name: 'total',
  request: encoded<z.infer<typeof sizes>, Uint8Array>({
    body: z.instanceof(Uint8Array),
    encode: (value, records) => records(sizes).encode(value),
    decode: (body, records) => records(sizes).decode(body),
  }),
  answer: z.number(),
  timeoutMs: 100,
});
const SIZES = new Map([['a', 1]]);

function startTwo() {
  const { ports, ...rest } = makeTestPorts();
  const handlers = new Map<string, PeerHandler>();
  const sent: unknown[] = [];
  const callsOf = (self: string): Calls => {
    const call = async (to: string, name: string, body: unknown) => {
      sent.push(body);
      const handler = handlers.get(`${to} ${name}`);
      if (handler === undefined) throw new PeerUnreachable();
      return handler(body, self);
    };
    const serve = (name: string, handler: PeerHandler) => {
      handlers.set(`${self} ${name}`, handler);
      return () => void handlers.delete(`${self} ${name}`);
    };
    return new Calls(() => self, { call, serve, notify: () => false }, ports);
  };
  return { m1: callsOf('m1'), m2: callsOf('m2'), handlers, sent, ...rest };
}

test('a request is encoded for another machine, but reaches a local handler unchanged and asynchronously', async () => {
  const { m1, m2, sent } = startTwo();
  const taken: unknown[] = [];
  m1.serve(TOTAL, (request, from) => taken.push([from, request === SIZES, request]));
  const own = m1.call('m1', TOTAL, SIZES);
  expect(taken).toEqual([]);
  expect([await own, await m2.call('m1', TOTAL, SIZES)]).toEqual([1, 2]);
  expect(taken).toEqual([
    ['m1', true, SIZES],
    ['m2', false, SIZES],
  ]);
  expect(sent).toEqual([expect.any(Uint8Array)]);
});

test('a body that does not match its schema reaches neither the handler nor the caller', async () => {
  const { m1, m2, handlers } = startTwo();
  m1.serve(TOTAL, () => 1);
  await expect(handlers.get('m1 total')?.('text', 'm2')).rejects.toThrow(z.ZodError);
  handlers.set('m1 total', () => 'text');
  await expect(m2.call('m1', TOTAL, SIZES)).rejects.toThrow(z.ZodError);
});

test.each(['m1', 'm2'] as const)(
  '%s gets no answer that is late, or after the signal',
  async (id) => {
    const two = startTwo();
    const serving = new AbortController();
    const answer = Promise.withResolvers<number>();
    two.m1.serve(TOTAL, () => answer.promise, serving.signal);
    const calls = [two[id].call('m1', TOTAL, SIZES), two[id].call('m1', TOTAL, SIZES, Infinity)];
    await two.endTimers();
    answer.resolve(1);
    expect(await Promise.all(calls)).toEqual([undefined, 1]);
    serving.abort();
    expect(await two[id].call('m1', TOTAL, SIZES)).toBeUndefined();
  },
);

test('a failure of the local handler is logged, and its caller gets no reply', async () => {
  const { m1, warnings } = startTwo();
  m1.serve(TOTAL, () => Promise.reject(new Error('no')));
  expect(await m1.call('m1', TOTAL, SIZES)).toBeUndefined();
  expect(warnings).toEqual(['the handler of total has failed']);
});
