/** The socket's timing, on a simulated clock and network. */
import { afterEach, expect, test, vi } from 'vitest';
import { ClassSocket } from './class-socket.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A cut closes nothing, and the sockets from before its end stay dead. */
function startNetwork(roundTripMs: number, handshakeMs = 2 * roundTripMs) {
  const network = { isUp: true, repairs: 0, sockets: 0, frames: 0, cuts: 0 };
  class SimulatedSocket extends EventTarget {
    readonly #repairs = network.repairs;
    #isClosed = false;
    constructor() {
      super();
      network.sockets += 1;
      setTimeout(this.#answer, handshakeMs);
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
  const socket = new ClassSocket({
    probe: (timeoutMs) =>
      new Promise((resolve) =>
        setTimeout(resolve, network.isUp ? roundTripMs : timeoutMs, network.isUp),
      ),
    onFrame: () => (network.frames += 1),
    onCut: () => (network.cuts += 1),
  });
  return { network, socket };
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
