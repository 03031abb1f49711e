/** The socket's timing, on a simulated clock and network. */
import type { ClassPollBody } from '@stormglass/contract';
import { afterEach, expect, test, vi } from 'vitest';
import type { ClassPollerOptions } from './class-poller.ts';
import { ClassSocket } from './class-socket.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A cut closes nothing, and the sockets from before its end stay dead. */
function startNetwork(roundTripMs: number, handshakeMs = 2 * roundTripMs, sockets = 'pass') {
  const network = {
    isUp: true,
    repairs: 0,
    sockets: 0,
    frames: 0,
    cuts: 0,
    requests: 0,
    isPolling: false,
  };
  const filter = { sockets, isBusy: false };
  let number = 1;
  class SimulatedSocket extends EventTarget {
    readonly #repairs = network.repairs;
    #isClosed = false;
    constructor() {
      super();
      network.sockets += 1;
      if (filter.sockets === 'throw') throw new Error('forbidden');
      if (filter.sockets === 'refuse')
        setTimeout(() => this.dispatchEvent(new Event('close')), roundTripMs);
      if (filter.sockets === 'pass') setTimeout(this.#answer, handshakeMs);
    }
    readonly #answer = () => {
      if (network.isUp && !this.#isClosed && this.#repairs === network.repairs)
        this.dispatchEvent(new MessageEvent('message', { data: '{"type":"pong"}' }));
    };
    readonly send = () => setTimeout(this.#answer, roundTripMs);
    readonly close = () => (this.#isClosed = true);
  }
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', SimulatedSocket);
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', { hidden: false });
  vi.stubGlobal('location', { origin: 'http://classroom.test' });
  const request = (timeoutMs: number, heldMs = 0) => {
    network.requests += 1;
    return new Promise<boolean>((resolve) =>
      setTimeout(resolve, network.isUp ? roundTripMs + heldMs : timeoutMs, network.isUp),
    );
  };
  const call = async (
    _method: string,
    _path: string,
    { after }: ClassPollBody,
    timeoutMs: number,
  ) => {
    if (filter.isBusy) number += 1;
    if (!(await request(timeoutMs, after === number ? 5_000 : 0)))
      return { ok: false, problem: { status: 0 } };
    return { ok: true, value: { number, lead: { number }, people: { number: 0 } } };
  };
  const socket = new ClassSocket({
    call: call as ClassPollerOptions['call'],
    probe: request,
    onSignedOut: () => undefined,
    onPollingChange: (isPolling) => (network.isPolling = isPolling),
    onFrame: () => (network.frames += 1),
    onCut: () => (network.cuts += 1),
  });
  return { network, filter, socket };
}

test('is back within 2 s after a silent cut of any length, with two attempts at most', async () => {
  const { network, socket } = startNetwork(50);
  for (const cutMs of [...Array.from({ length: 40 }, (_, index) => index * 70), 60_000]) {
    await vi.advanceTimersByTimeAsync(1_130);
    Object.assign(network, { isUp: false, sockets: 0, frames: 0 });
    await vi.advanceTimersByTimeAsync(cutMs);
    Object.assign(network, { isUp: true, repairs: network.repairs + 1 });
    await vi.advanceTimersByTimeAsync(1_900);
    expect(network.frames, `after ${cutMs} ms`).toBeGreaterThan(0);
    expect(network.sockets).toBeLessThanOrEqual(2);
    expect(network.isPolling).toBe(false);
  }
  expect(network.cuts).toBeGreaterThan(0);
  socket.close();
});

test.each([
  { roundTripMs: 1_500, handshakeMs: 3_000 },
  { roundTripMs: 10, handshakeMs: 2_000 },
])('connects and stays connected when it is slow: %o', async ({ roundTripMs, handshakeMs }) => {
  const { network, socket } = startNetwork(roundTripMs, handshakeMs);
  await vi.advanceTimersByTimeAsync(10_000);
  Object.assign(network, { frames: 0, cuts: 0 });
  await vi.advanceTimersByTimeAsync(30_000);
  expect(network.frames).toBeGreaterThan(10);
  expect(network.cuts).toBe(0);
  socket.close();
});

test.each(['refuse', 'swallow', 'throw'])(
  'polls sparingly while sockets %s, and returns to one',
  async (sockets) => {
    const { network, filter, socket } = startNetwork(50, 100, sockets);
    const minute = async () => {
      Object.assign(network, { requests: 0, sockets: 0, frames: 0, cuts: 0 });
      await vi.advanceTimersByTimeAsync(60_000);
      return { ...network };
    };
    await vi.advanceTimersByTimeAsync(3_500);
    expect(network.isPolling).toBe(true);
    expect(network.frames).toBeGreaterThan(0);

    expect((await minute()).requests).toBeLessThanOrEqual(13);
    filter.isBusy = true;
    const busy = await minute();
    expect(busy.requests).toBeLessThanOrEqual(60);
    expect(busy.frames).toBeGreaterThan(100);
    expect(busy.sockets).toBeLessThanOrEqual(3);
    expect(busy.cuts).toBe(0);

    network.isUp = false;
    expect(await minute()).toMatchObject({
      sockets: 0,
      cuts: expect.toSatisfy((cuts) => cuts > 0),
    });
    network.isUp = true;
    expect((await minute()).frames).toBeGreaterThan(100);

    filter.sockets = 'pass';
    await vi.advanceTimersByTimeAsync(30_000);
    expect(await minute()).toMatchObject({ isPolling: false, requests: 0, cuts: 0 });
    socket.close();
  },
);
