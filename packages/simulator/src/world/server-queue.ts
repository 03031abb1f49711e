/**
 * The queue of a single server.
 */
import { EventQueue } from './event-queue.ts';

/** A single server has few turns of its own, so a long chain of promises must end before time moves on. */
export class ServerQueue extends EventQueue {
  override extraRounds(): number {
    return this.pausesFor(500) ? 4 : 0;
  }
}
