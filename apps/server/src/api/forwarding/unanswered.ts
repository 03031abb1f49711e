/**
 * Waiting for the requests under way, as a server does before it stops.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { isRead } from './destination.ts';

/** How long a server that stops waits for its runs and requests. */
export const FINISH_MS_MAX = 25_000;
/** Waiting requests look this often: a lease ends by the clock, and a tunnel is simply tried again. */
export const LOOK_MS = 25;
/** A read may be a long poll, so a machine that stops waits only this long for reads. */
const READS_WAIT_MS = 1_000;

/** Resolves to whether the condition came true before `deadlineMs` on the `performance.now` clock. */
export async function until(isTrue: () => boolean, deadlineMs: number): Promise<boolean> {
  while (!isTrue()) {
    if (performance.now() >= deadlineMs) return false;
    await delay(LOOK_MS);
  }
  return true;
}

/** Counts the requests that are not answered yet. */
export class Unanswered {
  reads = 0;
  readonly #changes = new Set<ServerResponse>();

  get changes(): number {
    return this.#changes.size;
  }

  /** Returns a function that ends the count before the answer does. */
  add(request: IncomingMessage, response: ServerResponse): () => void {
    const isChange = !isRead(request);
    const remove = (): void => {
      response.off('close', remove);
      if (isChange) this.#changes.delete(response);
      else this.reads -= 1;
    };
    if (isChange) this.#changes.add(response);
    else this.reads += 1;
    response.on('close', remove);
    return remove;
  }

  /** Waits only for the changes that are under way now. */
  async whenPresentOver(deadlineMs: number): Promise<void> {
    const present = new Set(this.#changes);
    await until(() => present.isDisjointFrom(this.#changes), deadlineMs);
  }

  async whenOver(deadlineMs: number): Promise<void> {
    const readsDeadlineMs = Math.min(deadlineMs, performance.now() + READS_WAIT_MS);
    await until(() => this.reads === 0, readsDeadlineMs);
    await until(() => this.changes === 0, deadlineMs);
  }
}
