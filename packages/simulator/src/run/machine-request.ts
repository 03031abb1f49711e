/**
 * One request of a client to one machine.
 */
import type { ServiceHost } from '../machines/sim-services.ts';
import type { EventQueue } from '../world/event-queue.ts';

/** A request that the client has given up may still take effect, but its answer reaches nobody. */
export class MachineRequest {
  readonly lost: Promise<'lost'>;
  readonly giveUp: () => void;
  readonly #machine: ServiceHost;
  readonly #queue: EventQueue;
  #isLost = false;

  constructor(machine: ServiceHost, queue: EventQueue) {
    const { promise, resolve } = Promise.withResolvers<'lost'>();
    this.#machine = machine;
    this.#queue = queue;
    this.lost = promise;
    this.giveUp = () => {
      this.#isLost = true;
      resolve('lost');
    };
    void machine.lost.then(this.giveUp);
  }

  async ask<Answer>(send: () => Promise<Answer>): Promise<Answer> {
    const machine = this.#machine;
    await new Promise<void>((resolve) => machine.lifetime.run(this.#queue, resolve));
    machine.requests += 1;
    const answer = await send();
    machine.requests -= 1;
    return this.#isLost || !machine.lifetime.isAlive ? new Promise(() => undefined) : answer;
  }
}
