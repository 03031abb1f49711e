/**
 * Queues for worlds in which any turn may settle a promise, since stores and services do so in timers too.
 */
import { EventQueue } from './event-queue.ts';

export class SettlingQueue extends EventQueue {
  override takePromise(): boolean {
    return true;
  }
}

/** A single server has few turns of its own, so a long chain of promises must end before time moves on. */
export class ServerQueue extends SettlingQueue {
  override extraRounds(): number {
    this.notePromise();
    return this.hasPromiseBeforePause(500) ? 4 : 0;
  }
}
