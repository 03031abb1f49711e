/**
 * The eras that a data folder has lived through (ADR 21). One begins at each start and after each backup of
 * a running server, and has a random name. A restored folder lacks the eras that came after its backup, and
 * never makes their names again.
 */
import { randomInt } from 'node:crypto';
import { RECORDS } from '@stormglass/control';
import { storedCodec } from '@stormglass/node';
import { ANSWER_TTL_MS, type Store } from '@stormglass/runtime';
import type * as z from 'zod';

export const ERA_PREFIX = RECORDS.eras.prefix;
const RADIX = 36;
export const ERA_NAME_LENGTH = 6;

/** A run that was still queued at the upgrade stores its answer a little later. */
const LATE_ANSWER_MS = 60 * 60 * 1_000;

type Era = z.infer<typeof RECORDS.eras.schema>;
const codec = storedCodec((stored) => RECORDS.eras.schema.parse(stored));

export class Eras {
  readonly #store: Store;
  readonly #start: number;
  readonly #byName = new Map<string, Era>();
  /** Oldest first. The oldest starts of a folder may have no era. */
  readonly #byStart = new Map<number, Era[]>();
  #formerKeysUntilMs = 0;

  private constructor(store: Store, start: number) {
    this.#store = store;
    this.#start = start;
  }

  /**
   * @param start the number of this start of the server
   * @param wallMs a time after every write that the stores had before this start
   */
  static async load(store: Store, start: number, wallMs: number): Promise<Eras> {
    const eras = new Eras(store, start);
    const entries = await store.scan({ prefix: ERA_PREFIX, limit: Number.MAX_SAFE_INTEGER });
    const stored = entries.map(({ bytes }) => codec.decode(bytes));
    for (const era of stored.toSorted((a, b) => a.sinceMs - b.sinceMs)) eras.#add(era);
    const known = stored.map((era) => era.formerKeysUntilMs).find((ms) => ms !== 'unknown');
    eras.#formerKeysUntilMs = known ?? (stored.length === 0 ? 0 : wallMs);
    return eras;
  }

  /** Whether an endpoint's answer under a former kind of idempotency key may not have expired yet. */
  mayHaveFormerKeys(wallMs: number): boolean {
    const untilMs = this.#formerKeysUntilMs;
    return untilMs > 0 && wallMs <= untilMs + LATE_ANSWER_MS + ANSWER_TTL_MS;
  }

  /** Resolves to the new era's name once it is durable. If the disk refuses, the last era continues. */
  async begin(nowMs: number, { isTimed = false } = {}): Promise<string> {
    const name = randomInt(RADIX ** ERA_NAME_LENGTH)
      .toString(RADIX)
      .padStart(ERA_NAME_LENGTH, '0');
    const begun = {
      name,
      start: this.#start,
      sinceMs: nowMs,
      ...(isTimed && { isTimed }),
      formerKeysUntilMs: this.#formerKeysUntilMs,
    };
    await this.#store.save([{ key: ERA_PREFIX + name, bytes: codec.encode(begun) }]);
    this.#add(begun);
    return name;
  }

  /** Ends the last timed era at the engine's watermark, unless it is over already. */
  async endLast(untilMs: number): Promise<void> {
    for (const era of this.#byName.values()) {
      if (era.isTimed !== true || era.untilMs !== undefined) continue;
      const ended = { ...era, untilMs };
      await this.#store.save([{ key: ERA_PREFIX + era.name, bytes: codec.encode(ended) }]);
      this.#byName.set(era.name, ended);
    }
  }

  isTimed(name: string): boolean {
    return this.#byName.get(name)?.isTimed === true;
  }

  /** Whether the data has a timed era up to this time. */
  reaches(name: string, atMs: number): boolean {
    return atMs <= (this.#byName.get(name)?.untilMs ?? Infinity);
  }

  /** The name of the era that a start was in at a time; `undefined` if the start has none. */
  nameAt(start: number, atMs: number): string | undefined {
    const ofStart = this.#ofStart(start);
    return (ofStart?.findLast(({ sinceMs }) => sinceMs <= atMs) ?? ofStart?.[0])?.name;
  }

  /** Whether the folder has lived through this era or, without a name, this start that has no era. */
  includes(start: number, name: string | undefined): boolean {
    const eras = this.#ofStart(start);
    if (name !== undefined) return eras?.some((era) => era.name === name) === true;
    return start <= this.#start && eras === undefined;
  }

  /** A generation that a compaction has begun continues in the eras of the start before it. */
  #ofStart(start: number): readonly Era[] | undefined {
    const eras = this.#byStart.get(start);
    if (eras !== undefined) return eras;
    const before = this.#byStart
      .keys()
      .reduce((last, key) => (key < start ? Math.max(last, key) : last), -1);
    return this.#byStart.get(before);
  }

  #add(era: Era): void {
    this.#byName.set(era.name, era);
    this.#byStart.set(era.start, [...(this.#byStart.get(era.start) ?? []), era]);
  }
}
