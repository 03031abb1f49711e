/**
 * The calls and notices between machines: their handlers, and the calls that wait for a reply. Real and
 * simulated links implement `Peers` with it.
 */
import { assert, type MachineId } from '@stormglass/core';
import type { PeerFrame } from '@stormglass/runtime';
import { type PeerHandler, PeerUnreachable } from './peers.ts';

/** One link. A reply is sent on the same link as its request, so it never reaches a later incarnation. */
export interface FrameRoute {
  readonly send: (frame: PeerFrame) => void;
}

interface Waiting {
  readonly route: FrameRoute;
  readonly resolve: (body: unknown) => void;
  readonly reject: (error: PeerUnreachable) => void;
}

export class PeerCalls {
  readonly #onFailed: (from: MachineId, reason: string) => void;
  readonly #handlers = new Map<string, PeerHandler>();
  readonly #waiting = new Map<number, Waiting>();
  #lastNumber = 0;

  /** @param onFailed is called for a handler that has thrown */
  constructor(onFailed: (from: MachineId, reason: string) => void) {
    this.#onFailed = onFailed;
  }

  serve(topic: string, handler: PeerHandler): () => void {
    assert(!this.#handlers.has(topic), `Two handlers for ${topic}`);
    this.#handlers.set(topic, handler);
    return () => {
      if (this.#handlers.get(topic) === handler) this.#handlers.delete(topic);
    };
  }

  call(route: FrameRoute, topic: string, body: unknown): Promise<unknown> {
    const number = (this.#lastNumber += 1);
    return new Promise((resolve, reject) => {
      this.#waiting.set(number, { route, resolve, reject });
      route.send({ type: 'request', number, topic, body });
    });
  }

  receive(frame: PeerFrame, from: MachineId, route: FrameRoute): void {
    if (frame.type === 'request') void this.#answer(frame, from, route);
    else if (frame.type === 'reply') this.#take(frame.number)?.resolve(frame.body);
    else this.#fail(frame.number, frame.reason);
  }

  /** Fails the call whose request or reply could not be encoded. */
  onRefused(frame: PeerFrame, reason: string, route: FrameRoute): void {
    if (frame.number === undefined) return;
    if (frame.type === 'request') this.#fail(frame.number, reason);
    else if (frame.type === 'reply') route.send({ type: 'no-reply', number: frame.number, reason });
  }

  onBroken(route: FrameRoute, reason: string): void {
    for (const [number, waiting] of this.#waiting)
      if (waiting.route === route) this.#fail(number, reason);
  }

  /** Starts the handler synchronously, so that frames are handled in order. */
  async #answer(
    { number, topic, body }: Extract<PeerFrame, { type: 'request' }>,
    from: MachineId,
    route: FrameRoute,
  ): Promise<void> {
    const handler = this.#handlers.get(topic);
    let reason = `There is no handler for ${topic}`;
    try {
      if (handler !== undefined) {
        const result: unknown = await handler(body, from);
        if (number !== undefined) route.send({ type: 'reply', number, body: result });
        return;
      }
    } catch (cause) {
      reason = `The handler of ${topic} failed: ${cause instanceof Error ? cause.message : String(cause)}`;
      if (!(cause instanceof PeerUnreachable)) this.#onFailed(from, reason);
    }
    if (number !== undefined) route.send({ type: 'no-reply', number, reason });
  }

  #fail(number: number, reason: string): void {
    this.#take(number)?.reject(new PeerUnreachable(reason));
  }

  #take(number: number): Waiting | undefined {
    const waiting = this.#waiting.get(number);
    this.#waiting.delete(number);
    return waiting;
  }
}
