/**
 * Validates a read-only transaction at an instant in the past (docs/internals/commits.md#read-only-runs).
 *
 * Each owner says how long ago the versions began and ceased to be current. It said so at some time between
 * the request and the reply, which bounds both on the scheduler's clock. So the machines need no shared
 * clock.
 */
import type { Dependencies, Key, VectorClock } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import { ownerOfRead, validateReads } from '../../messaging/validate-reads.ts';
import { SCHEDULER, storageAddress } from '../../protocol/address.ts';
import { type StorageReply } from '../../protocol/from-storage.ts';
import { type Ports } from '../../ports/ports.ts';
import { type Ownership } from '../../ports/ownership.ts';
import { type Requests } from '../../messaging/requests.ts';

/** Monotonic clocks of two machines may differ in rate by this share. */
const DRIFT_MAX = 0.001;

interface LookBackParts {
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly requests: Requests<StorageReply>;
}

/** The versions of one reply were current together, and certainly so between these two times if any. */
interface Bounds {
  readonly fromUs: number;
  readonly untilUs: number;
}

/**
 * Calls `then` without an argument if the versions were all current at some instant after `sinceUs`.
 * Otherwise `then` receives the durable versions of the keys that have changed.
 */
export function lookBack(
  { ports: { clock }, ring, requests }: LookBackParts,
  seen: Dependencies,
  sinceUs: number,
  then: (newer?: Dependencies) => void,
): void {
  const sentUs = clock.nowUs();
  const withinUs = Math.min(sentUs - sinceUs, Number.MAX_SAFE_INTEGER);
  const newer = new Map<Key, VectorClock>();
  const all: Bounds[] = [];
  const onReply = (reply: StorageReply): void => {
    const { ages, versions = [] } = reply.type === 'storage.write-result' ? reply : {};
    for (const [key, version] of versions) newer.set(key, version);
    all.push({
      fromUs: clock.nowUs() - (ages?.fromUs ?? 0) * (1 - DRIFT_MAX),
      untilUs: sentUs - (ages?.untilUs ?? Infinity) * (1 + DRIFT_MAX),
    });
  };
  const overlapsAll = (one: Bounds): boolean =>
    sinceUs < one.untilUs && all.every((other) => other === one || other.fromUs < one.untilUs);
  validateReads(
    seen,
    {
      ownerOf: (key) => ownerOfRead(ring, key),
      ask: (owner, reads, onAnswer) =>
        requests.send(
          storageAddress(owner),
          {
            type: 'storage.validate',
            request: requests.nextNumber(),
            from: SCHEDULER,
            reads,
            withinUs,
          },
          (reply) => {
            onReply(reply);
            onAnswer();
          },
          { retryMs: REQUEST_RETRY_MS },
        ),
    },
    () => (all.every(overlapsAll) ? then() : then(newer)),
  );
}
