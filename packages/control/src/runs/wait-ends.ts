/**
 * Remembers for a week how each wait ended, even after its run has ended. So a duplicate resume gets its
 * original response, and a late resume learns what came first. The runs that a request selected by name are
 * kept for the same time.
 */
import { canonicalJson, type InvocationId } from '@stormglass/core';
import { type Codec, ignoreRefusal, type StoreEntry } from '@stormglass/runtime';
import { type ControlCluster, lastingMsOf } from '../ports/cluster.ts';
import {
  type AcceptedInvocation,
  chosenRuns,
  UNUSED_VALUES,
  type WaitEnd,
  waitEnd,
} from '../protocol/accepted-records.ts';
import { base64UrlOf, sha256Of } from '../service/digests.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { allPathsOf } from './former-paths.ts';

const PREFIX = RECORDS.waitEnds.prefix;
const CHOICE_PREFIX = RECORDS.chosenRuns.prefix;
const DAY_MS = 24 * 3_600_000;
export const KEPT_DAYS = 7;
const ALL = Number.MAX_SAFE_INTEGER;
const REMOVED_AT_ONCE_MAX = 1_000;

/** Records are keyed by the day they were written, so that old records can be found without an index. */
const prefixOfDay = (day: number, prefix: string = PREFIX): string =>
  `${prefix}${String(day).padStart(6, '0')}/`;

const digestOf = (text: string): string => base64UrlOf(sha256Of(text).subarray(0, 18));

const nameOf = (run: InvocationId, node: string): string => `${digestOf(`${run} ${node}`)}/`;

export const isResume = (end: WaitEnd | undefined): boolean =>
  end?.by === 'request' || end?.by === 'link';

const VALUE_TAG_BYTES = 2;

/** @param value JSON text. The order of an object's fields makes no difference. */
export const valueTagOf = (value: string): string =>
  base64UrlOf(sha256Of(canonicalJson(JSON.parse(value))).subarray(0, VALUE_TAG_BYTES));

export class WaitEnds {
  readonly #cluster: ControlCluster;
  readonly #nowMs: () => number;
  readonly #codec: Codec<WaitEnd>;
  readonly #choiceCodec: Codec<readonly InvocationId[]>;
  /** By the prefix of the records. */
  readonly #sweptDays = new Map<string, number>();

  constructor(cluster: ControlCluster, nowMs: () => number) {
    this.#cluster = cluster;
    this.#nowMs = nowMs;
    this.#codec = cluster.ports.codecOf((value) => waitEnd.parse(value));
    this.#choiceCodec = cluster.ports.codecOf((value) => chosenRuns.parse(value));
  }

  /**
   * The entries for these ends, one under each current or former path of the wait. Keys include the segment
   * and the request, because a retry may reopen a wait in a later segment, and one segment may take many
   * values for the rounds of a loop.
   */
  entriesOf(
    { id, request, waiting }: AcceptedInvocation,
    ends: readonly WaitEnd[],
  ): readonly StoreEntry[] {
    if (ends.length === 0) return [];
    const day = this.#today();
    this.#sweepDaily(PREFIX);
    return ends.flatMap((end) =>
      allPathsOf(request?.family, end.node).map((path) => ({
        key: `${prefixOfDay(day)}${nameOf(id, path)}${waiting?.segment}${end.request ? `-${digestOf(end.request.key)}` : ''}`,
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

  /** Records which runs the request with this key selected. Resolves when that is durable. */
  saveChoice(key: string, runs: readonly InvocationId[]): Promise<void> {
    this.#sweepDaily(CHOICE_PREFIX);
    const bytes = this.#choiceCodec.encode(runs);
    return this.#cluster.ownStore.save([
      { key: prefixOfDay(this.#today(), CHOICE_PREFIX) + digestOf(key), bytes },
    ]);
  }

  async chosenBy(key: string, days: number): Promise<readonly InvocationId[] | undefined> {
    const loads = this.#lastDays(days).map((day) =>
      this.#cluster.ownStore.load(prefixOfDay(day, CHOICE_PREFIX) + digestOf(key)),
    );
    const bytes = (await Promise.all(loads)).find((one) => one !== undefined);
    return bytes && this.#choiceCodec.decode(bytes);
  }

  /** The values that came before their waits, and that the run had not used when it failed. */
  async unusedValuesOf(run: InvocationId): Promise<WaitEnd['kept']> {
    return (await this.find(run, UNUSED_VALUES, KEPT_DAYS)).at(-1)?.kept;
  }

  /**
   * Removes the run's unused values, the only user data in these records. Expired days are removed entirely.
   */
  async forgetValuesOf(run: InvocationId): Promise<void> {
    await this.#sweep(PREFIX, this.#lastingDay());
    const keys = (await this.#entriesAt(run, UNUSED_VALUES, KEPT_DAYS)).map(({ key }) => key);
    if (keys.length > 0) await this.#cluster.ownStore.remove(keys);
  }

  async #entriesAt(run: InvocationId, node: string, days: number): Promise<readonly StoreEntry[]> {
    const name = nameOf(run, node);
    const pages = this.#lastDays(days).map((day) =>
      this.#cluster.ownStore.scan({ prefix: prefixOfDay(day) + name, limit: ALL }),
    );
    return (await Promise.all(pages)).flat();
  }

  /** Includes tomorrow, for records written by a controller whose clock was ahead. */
  #lastDays(days: number): number[] {
    const first = this.#today() - days;
    return Array.from({ length: days + 2 }, (_, day) => first + day);
  }

  #today(): number {
    return Math.floor(this.#nowMs() / DAY_MS);
  }

  /** Today, without a jump of the clock that may be reverted. */
  #lastingDay(): number {
    return Math.floor(lastingMsOf(this.#cluster, this.#nowMs()) / DAY_MS);
  }

  #sweepDaily(prefix: string): void {
    const day = this.#lastingDay();
    if (day === this.#sweptDays.get(prefix)) return;
    this.#sweptDays.set(prefix, day);
    this.#sweep(prefix, day).catch(ignoreRefusal).catch(this.#cluster.ports.onBug);
  }

  async #sweep(prefix: string, today: number): Promise<void> {
    const { ownStore: store } = this.#cluster;
    const range = { prefix, limit: REMOVED_AT_ONCE_MAX, isKnown: () => true };
    for (;;) {
      const keys = (await store.scan(range)).map(({ key }) => key);
      const old = keys.filter((key) => key < prefixOfDay(today - KEPT_DAYS, prefix));
      if (old.length === 0) return;
      await store.remove(old);
    }
  }
}
