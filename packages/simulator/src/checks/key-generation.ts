/**
 * One key between two cluster starts, with what clients may expect of it. Versions can be compared only
 * within such a generation, so each begins with the value that storage held at its start.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  afterRestart,
  type Capsule,
  clocksEqual,
  covers,
  isDeleted,
  joinCopies,
  type Key,
  siblingsOf,
  type VectorClock,
  versionOf,
  versionText,
} from '@stormglass/core';
import { idOfWrite } from './client-writes.ts';

/** A version that every read which begins later must cover. */
interface RequiredVersion {
  /** The place in the history from which it binds. */
  readonly index: number;
  readonly version: VectorClock;
  /** The write itself, if it has a value which does not expire. */
  readonly lasting: Capsule | undefined;
  /** Begins a sentence, such as "c1-2 had committed". */
  readonly by: string;
}

export const describeClock = (clock: VectorClock): string => versionText(toVersionVector(clock));

/** Whether the capsule has a value that does not expire. */
export const isLasting = (capsule: Capsule): boolean =>
  capsule.kind === 'register'
    ? siblingsOf(capsule).some(({ expiresAtMs }) => expiresAtMs === undefined)
    : !isDeleted(capsule);

/** A worker whose clock is behind may repeat a timestamp after a crash. The writers then break the tie. */
function replaces(lasting: Capsule, removal: Capsule): boolean {
  const [own, other] = [versionOf(lasting), versionOf(removal)];
  const isTie =
    lasting.kind === 'register' && removal.kind === 'register' && clocksEqual(own, other);
  return isTie ? isLasting(joinCopies(lasting, removal)) : covers(own, other);
}

export class KeyGeneration {
  readonly #key: Key;
  readonly #start: number;
  /** The value at the start, in its form before and after. */
  readonly #held: Capsule | undefined;
  readonly #first: Capsule | undefined;
  readonly #required: RequiredVersion[] = [];
  /** The deletes and expiring writes that were made, whatever became of them. */
  readonly #removals: Capsule[] = [];
  /** The ids of the writes of this generation and of all earlier ones. */
  readonly #made: Set<string>;
  /** The ids of the earlier writes that the start has not kept. */
  readonly #gone: ReadonlySet<string>;

  constructor(key: Key, start: number, held?: Capsule, before?: KeyGeneration) {
    this.#key = key;
    this.#start = start;
    this.#held = held;
    this.#first = held === undefined || isDeleted(held) ? undefined : afterRestart(held, start);
    this.#made = new Set(before && before.#made);
    this.#gone = this.#made.difference(new Set(this.#idsOf(this.#first)));
    if (this.#first === undefined) return;
    this.noteMade(this.#first);
    this.tell(-1, `start ${start} had found`, this.#first);
  }

  noteMade(capsule: Capsule): void {
    for (const id of this.#idsOf(capsule)) this.#made.add(id);
    if (!isLasting(capsule)) this.#removals.push(capsule);
  }

  tell(index: number, by: string, capsule: Capsule, version = versionOf(capsule)): void {
    // The answer to a put may name a later version, and that may be a delete's.
    const lasting = isLasting(capsule) ? capsule : undefined;
    this.#required.push({ index, version, lasting, by });
  }

  /**
   * During a compaction a node serves a value in its former form, until that node has started again.
   * @param isOvertaken the read began before this start, so it may lack an expiry that the start has dropped
   */
  formOf(found: Capsule | undefined, isOvertaken: boolean): Capsule | undefined {
    if (isOvertaken && this.#idsOf(found).join() === this.#idsOf(this.#first).join())
      return this.#first;
    const isHeld =
      found !== undefined &&
      this.#held !== undefined &&
      clocksEqual(versionOf(found), versionOf(this.#held)) &&
      this.#idsOf(found).join() === this.#idsOf(this.#held).join();
    return isHeld ? this.#first : found;
  }

  /** Why a read that began at this place of the history must not return `found`; `undefined` if it may. */
  whyStale(found: Capsule | undefined, since: number): string | undefined {
    if (this.#idsOf(found).some((id) => this.#gone.has(id)))
      return `start ${this.#start} had found a later version`;
    const version = versionOf(found);
    return reasonOf(
      this.#required.find((one) => one.index < since && !covers(version, one.version)),
    );
  }

  /** A scan may leave the key out only if some delete or expiry can have come after each required write. */
  whyListed(since: number): string | undefined {
    return reasonOf(
      this.#required.findLast(
        ({ index, lasting }) =>
          index < since &&
          lasting !== undefined &&
          this.#removals.every((removal) => replaces(lasting, removal)),
      ),
    );
  }

  /** The writes of a register, or the last merge of each writer. */
  #idsOf(capsule: Capsule | undefined): readonly string[] {
    if (capsule === undefined) return [];
    return capsule.kind === 'register'
      ? capsule.writes.map((write) => idOfWrite(this.#key, write))
      : Array.from(capsule.clock, ([writer, count]) => `${writer} ${count}`).toSorted();
  }
}

const reasonOf = (required: RequiredVersion | undefined): string | undefined =>
  required && `${required.by} ${describeClock(required.version)}`;
