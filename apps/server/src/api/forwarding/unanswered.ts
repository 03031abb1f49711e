/**
 * Waiting for the requests in flight, as a server does before it stops.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { InFlightMap } from '@stormglass/core';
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

/** Resolves when those that `inProgress` gives now are over. Later ones are not waited for. */
export async function whenPresentOver(
  inProgress: () => Iterable<unknown>,
  deadlineMs: number,
): Promise<void> {
  const present = new Set(inProgress());
  await until(() => present.isDisjointFrom(new Set(inProgress())), deadlineMs);
}

/** The requests that are not answered yet. */
export class Unanswered {
  readonly reads = new InFlightMap<ServerResponse, true>();
  readonly changes = new InFlightMap<ServerResponse, true>();

  /** Returns a function that ends the count before the answer does. */
  add(request: IncomingMessage, response: ServerResponse): () => void {
    const all = isRead(request) ? this.reads : this.changes;
    const remove = (): void => {
      response.off('close', remove);
      all.delete(response);
    };
    all.set(response, true);
    response.on('close', remove);
    return remove;
  }

  async whenReadsOver(deadlineMs: number): Promise<void> {
    const untilMs = Math.min(deadlineMs, performance.now() + READS_WAIT_MS);
    await until(() => this.reads.size === 0, untilMs);
  }

  async whenOver(deadlineMs: number): Promise<void> {
    await this.whenReadsOver(deadlineMs);
    await until(() => this.changes.size === 0, deadlineMs);
  }
}
