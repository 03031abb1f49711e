/**
 * Asks storage which versions of a continued session are stable, so that the session can begin without
 * them. A cache prunes only keys that it holds, and only in branches that read or write: the other entries
 * would stay in the token for ever.
 */
import {
  covers,
  EMPTY_CLOCK,
  type Dependencies,
  type Key,
  type VectorClock,
  withoutStable,
} from '@stormglass/core';
import { READS_PER_TURN_MAX } from '../limits.ts';
import { Requests } from '../messaging/requests.ts';
import type { Ownership } from '../ports/ownership.ts';
import type { Ports } from '../ports/ports.ts';
import type { Address } from '../ports/transport.ts';
import { storageAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { chunksOf } from '../turns/pieces.ts';

/** A context up to this size is not worth a round trip. */
const SMALL_CONTEXT = 32;
/**
 * How many keys are queried together. The next batch waits for the replies, so other requests are served in
 * between.
 */
const BATCH_KEYS_MAX = 10_000;
/** After this long, a batch ends with the replies that have arrived. */
const TIMEOUT_MS = 250;
/**
 * How long pruning pauses after an unproductive batch. Rapid calls in one session have many versions that
 * cannot be stable yet.
 */
const PAUSE_MS = 100;
/** Pruning stops and pauses unless at least this fraction of a batch was stable. */
const STABLE_SHARE_MIN = 1 / 2;

interface TokenPrunerOptions {
  readonly ports: Ports;
  readonly from: Address;
  readonly incarnation: number;
  readonly ring: Ownership;
}

export class TokenPruner {
  readonly #options: TokenPrunerOptions;
  readonly #requests: Requests<Dependencies>;
  #pausedUntilUs = 0;

  constructor(options: TokenPrunerOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.incarnation);
  }

  isDue(context: Dependencies): boolean {
    return context.size > SMALL_CONTEXT && this.#options.ports.clock.nowUs() >= this.#pausedUntilUs;
  }

  /** Passes the context, which must not be empty, to `then` without its stable entries. */
  prune(context: Dependencies, then: (unstable: Dependencies) => void): void {
    const stable = new Map<Key, VectorClock>();
    const batches = chunksOf(context.keys(), BATCH_KEYS_MAX);
    const askFrom = (index: number): void => {
      const keys = batches[index] ?? [];
      this.#ask(keys, (clocks) => {
        for (const [key, clock] of clocks) {
          if (covers(clock, context.get(key) ?? EMPTY_CLOCK)) stable.set(key, clock);
        }
        const isWorthwhile =
          keys.filter((key) => stable.has(key)).length >= keys.length * STABLE_SHARE_MIN;
        if (!isWorthwhile)
          this.#pausedUntilUs = this.#options.ports.clock.nowUs() + PAUSE_MS * 1_000;
        if (isWorthwhile && index + 1 < batches.length) askFrom(index + 1);
        else then(withoutStable(context, (key) => stable.get(key)));
      });
    };
    askFrom(0);
  }

  onStable({ request, stable }: MessageOf<'storage.stable'>): void {
    this.#requests.onReply(request, stable);
  }

  close(): void {
    this.#requests.close();
  }

  /** Passes the stable versions of the keys to `then`, as far as their owners reply in time. */
  #ask(asked: readonly Key[], then: (stable: Dependencies) => void): void {
    const { ring, from } = this.#options;
    const queries = [...Map.groupBy(asked, (key) => ring.ownerOf('user', key))].flatMap(
      ([owner, keys]) => chunksOf(keys, READS_PER_TURN_MAX).map((some) => [owner, some] as const),
    );
    const stable = new Map<Key, VectorClock>();
    let waiting = queries.length;
    const onEnded = (clocks?: Dependencies): void => {
      for (const [key, clock] of clocks ?? []) stable.set(key, clock);
      waiting -= 1;
      if (waiting === 0) then(stable);
    };
    for (const [owner, keys] of queries) {
      const request = this.#requests.nextNumber();
      const query = { type: 'storage.stability', request, from, keys } as const;
      this.#requests.send(storageAddress(owner), query, onEnded, {
        timeoutMs: TIMEOUT_MS,
        onTimeout: onEnded,
      });
    }
  }
}
