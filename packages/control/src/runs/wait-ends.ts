/**
 * Remembers for a week what has ended each wait, also after its run has ended. So a repeated resume gets its
 * first answer, and a late one is told what came first.
 */
import type { InvocationId } from '@stormglass/core';
import { type Codec, ignoreRefusal, type StoreEntry } from '@stormglass/runtime';
import { type ControlCluster, lastingMsOf } from '../ports/cluster.ts';
import {
  type AcceptedInvocation,
  UNUSED_VALUES,
  type WaitEnd,
  waitEnd,
} from '../protocol/accepted-records.ts';
import { base64UrlOf, sha256Of } from '../service/digests.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { allPathsOf } from './former-paths.ts';

const PREFIX = RECORDS.waitEnds.prefix;
const DAY_MS = 24 * 3_600_000;
export const KEPT_DAYS = 7;
const REMOVED_AT_ONCE_MAX = 1_000;

/** Records are filed by the day of their write, so that the old ones need no index to be found. */
const prefixOfDay = (day: number): string => `${PREFIX}${String(day).padStart(6, '0')}/`;

const nameOf = (run: InvocationId, node: string): string =>
  `${base64UrlOf(sha256Of(`${run} ${node}`).subarray(0, 18))}/`;

export class WaitEnds {
  readonly #cluster: ControlCluster;
  readonly #nowMs: () => number;
  readonly #codec: Codec<WaitEnd>;
  #sweptDay = 0;

  constructor(cluster: ControlCluster, nowMs: () => number) {
    this.#cluster = cluster;
    this.#nowMs = nowMs;
    this.#codec = cluster.ports.codecOf((value) => waitEnd.parse(value));
  }

  /** A retry may open a wait again, in a later segment. An end is filed under each path of its wait. */
  entriesOf(
    { id, request, waiting }: AcceptedInvocation,
    ends: readonly WaitEnd[],
  ): readonly StoreEntry[] {
    if (ends.length === 0) return [];
    const day = this.#today();
    if (this.#lastingDay() !== this.#sweptDay) {
      this.#sweptDay = this.#lastingDay();
      this.#sweep(this.#sweptDay).catch(ignoreRefusal).catch(this.#cluster.ports.onBug);
    }
    return ends.flatMap((end) =>
      allPathsOf(request?.family, end.node).map((path) => ({
        key: `${prefixOfDay(day)}${nameOf(id, path)}${waiting?.segment}`,
        bytes: this.#codec.encode(end),
      })),
    );
  }

  /** The ends of this wait that were saved in the last `days` or later, oldest first. */
  async find(run: InvocationId, node: string, days: number): Promise<readonly WaitEnd[]> {
    const ends = (await this.#entriesAt(run, node, days)).map(({ bytes }) =>
      this.#codec.decode(bytes),
    );
    return ends.toSorted((a, b) => a.atMs - b.atMs);
  }

  /** The values that came before their waits, and that the run had not used when it failed. */
  async unusedValuesOf(run: InvocationId): Promise<WaitEnd['kept']> {
    return (await this.find(run, UNUSED_VALUES, KEPT_DAYS)).at(-1)?.kept;
  }

  /** Removes those values, the only ones that an end of a wait has. Earlier days go as a whole. */
  async forgetValuesOf(run: InvocationId): Promise<void> {
    await this.#sweep(this.#lastingDay());
    const keys = (await this.#entriesAt(run, UNUSED_VALUES, KEPT_DAYS)).map(({ key }) => key);
    if (keys.length > 0) await this.#cluster.ownStore.remove(keys);
  }

  async #entriesAt(run: InvocationId, node: string, days: number): Promise<readonly StoreEntry[]> {
    const [name, first] = [nameOf(run, node), this.#today() - days];
    // Tomorrow's are those of a controller whose clock was ahead.
    const pages = Array.from({ length: days + 2 }, (_, day) =>
      this.#cluster.ownStore.scan({ prefix: prefixOfDay(first + day) + name, limit: 1_000 }),
    );
    return (await Promise.all(pages)).flat();
  }

  #today(): number {
    return Math.floor(this.#nowMs() / DAY_MS);
  }

  /** Today, without a jump of the clock that may be taken back. */
  #lastingDay(): number {
    return Math.floor(lastingMsOf(this.#cluster, this.#nowMs()) / DAY_MS);
  }

  async #sweep(today: number): Promise<void> {
    const { ownStore: store } = this.#cluster;
    const range = { prefix: PREFIX, limit: REMOVED_AT_ONCE_MAX, isKnown: () => true };
    for (;;) {
      const keys = (await store.scan(range)).map(({ key }) => key);
      const old = keys.filter((key) => key < prefixOfDay(today - KEPT_DAYS));
      if (old.length === 0) return;
      await store.remove(old);
    }
  }
}
