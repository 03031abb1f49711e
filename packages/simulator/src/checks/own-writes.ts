/**
 * The writes of a key that a session has made, also where branches have joined
 * (docs/internals/protocol.md#sessions).
 */
import {
  type Capsule,
  covers,
  epochOf,
  type Key,
  newestTimestamp,
  partOf,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { CallSite, SimHistory, WriteResultEntry } from '../history/history.ts';
import { nodeAndAncestors, type Scenario } from '../schedule/scenario.ts';
import { type AttemptEdges, attemptEdgesIn } from './attempt-edges.ts';

const placeOf = ({ invocation, attempt }: CallSite, key: Key): string =>
  `${invocation}.${attempt} ${key}`;

export class OwnWrites {
  readonly #edgesOf: AttemptEdges;
  readonly #writes = new Map<string, readonly WriteResultEntry[]>();

  constructor(history: SimHistory, scenario: Scenario) {
    this.#edgesOf = attemptEdgesIn(history, scenario);
  }

  note(write: WriteResultEntry): void {
    const place = placeOf(write, write.key);
    this.#writes.set(place, [...(this.#writes.get(place) ?? []), write]);
  }

  /** The writes so far of this node and of those upstream. */
  before(site: CallSite, key: Key): readonly WriteResultEntry[] {
    const writes = this.#writes.get(placeOf(site, key));
    if (writes === undefined) return [];
    const upstream = nodeAndAncestors(site.node, this.#edgesOf(site));
    return writes.filter(({ node }) => upstream.has(node));
  }
}

/** A merge that no delete among `own` has removed. Only a delete that found a value of its kind does. */
export const standingMerge = (own: readonly WriteResultEntry[]): WriteResultEntry | undefined =>
  own.findLast(
    ({ write, capsule }) =>
      write.type === 'merge' && !own.some((other) => isLaterEpoch(other.capsule, capsule)),
  );

const isLaterEpoch = (a: Capsule, b: Capsule): boolean =>
  a.kind === b.kind && epochOf(a) > epochOf(b);

/**
 * The write that decides what the session's get returns: a standing merge, else a put that no delete has
 * replaced, else the latest delete.
 */
export function decidingWrite(own: readonly WriteResultEntry[]): WriteResultEntry | undefined {
  const latestFirst = own
    .filter(({ write }) => write.type !== 'merge')
    .toSorted((a, b) => newestTimestamp(b.capsule) - newestTimestamp(a.capsule));
  const isStanding = (put: WriteResultEntry): boolean =>
    latestFirst.every(
      (other) =>
        other.write.type === 'put' || !covers(registerClockOf(other), registerClockOf(put)),
    );
  const put = latestFirst.find((one) => one.write.type === 'put' && isStanding(one));
  return standingMerge(own) ?? put ?? latestFirst.find(({ write }) => write.type === 'delete');
}

const registerClockOf = ({ capsule }: WriteResultEntry): VectorClock =>
  versionOf(partOf(capsule, 'register'));
