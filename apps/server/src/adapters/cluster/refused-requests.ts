/**
 * Counts the requests that this machine refused before a run began: those of each HTTP endpoint, and the
 * calls of each DAG. They are in memory only, so that anonymous requests cost no disk.
 */
import { type Refusals, TRAFFIC_SECONDS_MAX } from '@stormglass/contract';
import type { SpaceId } from '@stormglass/core';

export type RefusalReason = Omit<Refusals, 'requests'>;

export interface TriggerRefusals extends Refusals {
  readonly trigger: string;
}

interface Counted {
  readonly space: SpaceId;
  readonly trigger: string;
  readonly reason: RefusalReason;
  /** By the second since 1970, oldest first. */
  readonly bySecond: Map<number, number>;
}

const nameOf = ({ type, status, parameter = '' }: RefusalReason): string =>
  `${type} ${status} ${parameter}`;

/** The name under which the calls of a DAG or its draft are counted. No trigger has a space in its name. */
export const callsNameOf = (kind: 'dag' | 'function', id: string, draftId = ''): string =>
  kind === 'dag' ? `${id} ${draftId}` : `${id} ${draftId} ${kind}`;

export class RefusedRequests {
  readonly #counted = new Map<string, Counted>();
  #prunedAt = 0;

  add(space: SpaceId, trigger: string, reason: RefusalReason, nowMs: number): void {
    const second = Math.floor(nowMs / 1_000);
    if (second !== this.#prunedAt) this.#prune(second);
    const name = `${space} ${trigger} ${nameOf(reason)}`;
    const counted = this.#counted.get(name) ?? { space, trigger, reason, bySecond: new Map() };
    this.#counted.set(name, counted);
    counted.bySecond.set(second, (counted.bySecond.get(second) ?? 0) + 1);
  }

  since(space: SpaceId, fromMs: number): TriggerRefusals[] {
    return [...this.#counted.values()].flatMap(({ space: own, trigger, reason, bySecond }) => {
      let requests = 0;
      for (const [second, count] of own === space ? bySecond : [])
        if (second * 1_000 >= fromMs) requests += count;
      return requests === 0 ? [] : { trigger, ...reason, requests };
    });
  }

  bySecond(space: SpaceId, trigger: string, fromMs: number) {
    return [...this.#counted.values()]
      .filter((counted) => counted.space === space && counted.trigger === trigger)
      .flatMap(({ reason, bySecond }) =>
        Array.from(bySecond, ([second, requests]) => ({ trigger, ...reason, second, requests })),
      )
      .filter(({ second }) => (second + 1) * 1_000 > fromMs);
  }

  #prune(now: number): void {
    this.#prunedAt = now;
    for (const [name, { bySecond }] of this.#counted) {
      for (const second of bySecond.keys()) {
        if (second >= now - TRAFFIC_SECONDS_MAX) break;
        bySecond.delete(second);
      }
      if (bySecond.size === 0) this.#counted.delete(name);
    }
  }
}

/** Adds up the counts of several machines for one trigger. The most frequent reason comes first. */
export function refusalsOf(trigger: string, all: readonly TriggerRefusals[]): Refusals[] {
  const own = all.filter((one) => one.trigger === trigger);
  return [...Map.groupBy(own, nameOf).values()]
    .flatMap((alike) =>
      alike.slice(0, 1).map(({ type, status, parameter }) => ({
        type,
        status,
        parameter,
        requests: alike.reduce((sum, { requests }) => sum + requests, 0),
      })),
    )
    .toSorted((a, b) => b.requests - a.requests);
}
