/**
 * Puts and deletes of single keys outside any function, optionally conditional or idempotent.
 */
import { toVersionVector, type VersionVector } from '@stormglass/contract';
import {
  applyMerge,
  assert,
  type Capsule,
  type ConsistencyLevel,
  COUNTS_PER_INCARNATION,
  deletion,
  EMPTY_CLOCK,
  type EncodedValue,
  etagOfValue,
  expiryAfter,
  fail,
  type Failure,
  type InvocationId,
  isDeleted,
  type Key,
  levelTraits,
  Limiter,
  localName,
  type MachineId,
  type MergeOperand,
  must,
  newestTimestamp,
  NO_DEPENDENCIES,
  type Precondition,
  registerOf,
  registerWrite,
  type Result,
  succeed,
  type VectorClock,
  versionConflict,
  versionOf,
  withoutEra,
  withTombstonesOf,
  writeIdOf,
  type WriterId,
  type WriteStamper,
  writeStamper,
} from '@stormglass/core';
import type { IdempotencyLocks } from '../idempotency/idempotency-locks.ts';
import { type Clock, latestMsOf } from '../ports/clock.ts';
import { failureOfRefusal } from '../ports/store.ts';
import { failureOfRepeatedWrite } from '../messaging/repeated-write.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type {
  IdempotentResult,
  InvocationAnswer,
  RequestIdentity,
} from '../protocol/values/request-identity.ts';
import { UnansweredWrites, type WriteReply } from './unanswered-writes.ts';
import { hideExpired } from '../time/hide-expired.ts';
import { LOST_VALIDATIONS_MAX } from '../limits.ts';
import type { WriteCondition } from '../protocol/to-storage.ts';
import { isConflict } from '../protocol/values/conflict.ts';
import { WRITE_HOLDER_PREFIX } from '../protocol/values/lock-waiters.ts';

/** A `null` value deletes the key. */
export interface KeyWrite {
  readonly key: Key;
  readonly value: EncodedValue | null;
  /** Creates a key that has no value as this lattice, instead of as a register holding `value`. */
  readonly operand?: MergeOperand | undefined;
  /**
   * By default, the write waits for the key's lock and replaces all that it finds, as a serializable run
   * does. At a weaker level it never waits, and may leave a sibling.
   */
  readonly level?: ConsistencyLevel | undefined;
  readonly precondition?: Precondition | undefined;
  /** Makes a register's value expire, either this long after the write or at a given time. */
  readonly ttlMs?: number | undefined;
  readonly expiresAtMs?: number | undefined;
  /** Starts no key trigger. Only for a write without an identity. */
  readonly isLoad?: boolean | undefined;
}

export interface WrittenKey {
  readonly version: VersionVector;
  /** The tag of the written value; `undefined` for a delete. */
  readonly etag: string | undefined;
  readonly isReplayed: boolean;
}

type Unaddressed<Type extends 'storage.merge' | 'storage.commit'> = Omit<
  MessageOf<Type>,
  'request' | 'from'
>;

/** One try at storing a write. */
interface Turn {
  readonly number: number;
  readonly condition: WriteCondition | undefined;
}

export interface KeyWriterOptions {
  /** The writer id. Only earlier incarnations of `machine` may have used it before. */
  readonly writer: WriterId;
  /** Absent on a single server. */
  readonly machine?: MachineId | undefined;
  readonly incarnation: number;
  readonly clock: Clock;
  readonly idempotency: IdempotencyLocks;
  readonly get: (key: Key) => Promise<Capsule | undefined>;
  /** Reads the record of an idempotency key. */
  readonly recall: (key: string) => Promise<IdempotentResult | undefined>;
  /** Sends the message to the owner of the key `owned`, retrying until the owner replies. */
  readonly store: (
    owned: string,
    message: Unaddressed<'storage.merge'> | Unaddressed<'storage.commit'>,
  ) => Promise<WriteReply>;
  /**
   * Resolves, with the function that releases them, when the holder has the locks of the key and these
   * ranges.
   */
  readonly lock: (key: Key, holder: string, ranges: readonly Key[]) => Promise<() => void>;
}

export class KeyWriter {
  readonly #options: KeyWriterOptions;
  readonly #unanswered = new UnansweredWrites();
  readonly #locks = new Limiter(Infinity);
  readonly #stamper: WriteStamper;
  /** A name that, unlike the writer id, no other gateway has ever had. */
  readonly #name: string;
  /** Defined while new writes wait. */
  #pause: PromiseWithResolvers<void> | undefined;
  /** The writes that have begun and are not answered. */
  readonly #open = new Set<Promise<unknown>>();
  #lastCounter: number;
  #lastIdempotentWrite = 0;
  #lastHolder = 0;

  constructor(options: KeyWriterOptions) {
    const { writer, machine, incarnation } = options;
    this.#options = options;
    this.#stamper = writeStamper(writer, machine);
    this.#name = machine === undefined ? writer : `${writer}.${incarnation}`;
    this.#lastCounter = machine === undefined ? 0 : incarnation * COUNTS_PER_INCARNATION;
  }

  /** Holds back new writes until {@link resume}. Resolves when the writes in flight are answered. */
  async pause(): Promise<void> {
    this.#pause ??= Promise.withResolvers();
    await Promise.allSettled(this.#open);
  }

  resume(): void {
    this.#pause?.resolve();
    this.#pause = undefined;
  }

  write(write: KeyWrite): Promise<Result<WrittenKey>> {
    return this.#validated(write, async (capsule, { condition }) => {
      const merged =
        capsule === undefined ? succeed(EMPTY_CLOCK) : await this.#merge(write, capsule, condition);
      if (!merged.ok) return merged;
      return succeed({
        version: toVersionVector(merged.value),
        etag: etagOfValue(capsule),
        isReplayed: false,
      });
    });
  }

  /**
   * Writes at most once per identity; duplicates get the same answer. The write is committed like an
   * invocation, and its version covers the write and the siblings it replaced.
   */
  writeOnce(identity: RequestIdentity, write: KeyWrite): Promise<Result<WrittenKey>> {
    const { key } = write;
    const { idempotency, machine, recall } = this.#options;
    this.#lastIdempotentWrite += 1;
    const invocation = writeIdOf(this.#name, this.#lastIdempotentWrite);
    const written = idempotency.runOnce<Result<WrittenKey>>(identity, invocation, {
      replay: (answer) => writtenOf(answer, key, true),
      run: async () => {
        const committed = await this.#validated(write, (capsule, turn) =>
          this.#commit({ identity, invocation }, write, capsule, turn),
        );
        idempotency.release(identity.key, committed.ok ? committed.value : undefined);
        if (committed.ok)
          return succeed(
            writtenOf(committed.value, key, committed.value.invocation !== invocation),
          );
        // The same request may have been committed through another machine since the lookup, and that write
        // may be the reason why this write was refused.
        const isAnswered = machine !== undefined && (await recall(identity.key)) !== undefined;
        return isAnswered ? this.writeOnce(identity, write).then(succeed) : committed;
      },
    });
    return written.then((outcome) => (outcome.ok ? outcome.value : outcome));
  }

  /**
   * Stores the write, and after a conflict makes it anew under the key's lock. The wait for that lock does
   * not count as an open write, since it can last as long as a run.
   */
  async #validated<T>(
    write: KeyWrite,
    store: (capsule: Capsule | undefined, turn: Turn) => Promise<Result<T>>,
  ): Promise<Result<T>> {
    const { key, level = 'serializable', precondition } = write;
    if (!levelTraits[level].validatesAll)
      return this.#makeAndStore(write, (capsule) =>
        store(capsule, { number: 1, condition: precondition }),
      );
    this.#lastHolder += 1;
    const validatedBy = `${WRITE_HOLDER_PREFIX}${this.#name}.${this.#lastHolder}`;
    const ranges = new Set<Key>();
    let unlock: (() => void) | undefined;
    for (let number = 1; ; number += 1) {
      // Runs at weaker levels ignore the lock and could refuse the write forever, so it may then leave a
      // sibling.
      const isChecked = number <= LOST_VALIDATIONS_MAX;
      const condition = {
        ...precondition,
        validatedBy,
        isBlind: true,
        ...(!isChecked && { isFinal: true }),
      };
      const result = await this.#makeAndStore(write, (capsule) =>
        store(capsule, { number, condition }),
      ).finally(unlock);
      if (result.ok || !isConflict(result.failure)) return result;
      for (const name of result.failure.rangeLocks ?? []) ranges.add(name);
      unlock = await this.#options.lock(key, validatedBy, [...ranges]);
    }
  }

  /**
   * A conditional write takes the lock exclusively: joined with other writes, it would share their outcome.
   */
  #makeAndStore<T>(
    write: KeyWrite,
    store: (capsule: Capsule | undefined) => Promise<Result<T>>,
  ): Promise<Result<T>> {
    if (this.#pause !== undefined)
      return this.#pause.promise.then(() => this.#makeAndStore(write, store));
    const work = async (): Promise<Result<T>> => {
      const made = await this.#make(write);
      return made.ok ? store(made.value) : made;
    };
    const wait = this.#locks.enter(write.key, { isExclusive: write.precondition !== undefined });
    const written = wait === undefined ? work() : wait.then(work);
    const onEnded = (): void => {
      this.#locks.leave(write.key);
      this.#open.delete(written);
    };
    this.#open.add(written);
    written.then(onEnded, onEnded);
    return written;
  }

  /** Builds the capsule to write; `undefined` if there is nothing to delete. */
  async #make({
    key,
    value,
    operand,
    level = 'lww',
    precondition,
    ttlMs,
    expiresAtMs,
  }: KeyWrite): Promise<Result<Capsule | undefined>> {
    const found = await this.#options.get(key).catch(failureOfRefusal);
    const isDamaged = found !== undefined && 'detail' in found;
    // A damaged record can be overwritten, but no precondition can be checked against it.
    if (isDamaged && precondition !== undefined) return fail(found);
    const held = isDamaged ? undefined : found;
    const conflict =
      precondition &&
      versionConflict(
        precondition,
        etagOfValue(hideExpired(held, this.#options.clock)),
        `The key ${JSON.stringify(key)}`,
      );
    if (conflict !== undefined) return fail({ ...conflict, key });
    const isFree = held === undefined || held.kind === 'register' || isDeleted(held);
    if (value !== null && !isFree) {
      return fail({
        type: 'lattice-mismatch',
        key,
        detail: `${JSON.stringify(key)} holds a ${held.kind}; a put writes a register. Delete it first.`,
      });
    }
    if (value === null && found === undefined) return succeed(undefined);
    // Already deleted. Another reset would only force concurrent writers to start again.
    if (value === null && !isDamaged && isFree && held?.kind !== 'register') return succeed(held);
    const seen = held === undefined ? 0 : newestTimestamp(held);
    const by = {
      writer: this.#options.writer,
      counter: this.#count(held),
      timestamp: this.#stamper.next(key, seen, this.#options.clock.wallMs()),
      key,
    };
    if (value === null) {
      return succeed(deletion(held, { ...by, dependencies: NO_DEPENDENCIES }));
    }
    if (operand !== undefined) return firstMerge(key, held, operand, by);
    const write = {
      level,
      value,
      seen: held,
      causalContext: NO_DEPENDENCIES,
      expiresAtMs: expiresAtMs ?? expiryAfter(latestMsOf(this.#options.clock), ttlMs),
      ...by,
    } as const;
    return succeed(withTombstonesOf(held, registerOf(registerWrite(write))));
  }

  /** Makes the answer durable together with the write. */
  async #commit(
    {
      identity,
      invocation,
    }: { readonly identity: RequestIdentity; readonly invocation: InvocationId },
    write: KeyWrite,
    capsule: Capsule | undefined,
    { number, condition }: Turn,
  ): Promise<Result<InvocationAnswer>> {
    const { key } = write;
    const results = new Map([[ETAG_RESULT, etagOfValue(capsule)]]);
    const answer: InvocationAnswer = {
      invocation,
      consistency: 'lww',
      attempts: 1,
      durationUs: 0,
      results,
      sessionToken: '',
    };
    const store = (sent?: Capsule): Promise<WriteReply> => {
      const clock = versionOf(sent);
      results.set(localName(key), JSON.stringify(toVersionVector(clock)));
      return this.#options.store(identity.key, {
        type: 'storage.commit',
        invocation,
        attempt: 1,
        ordinal: number,
        writes: sent === undefined ? [] : [[key, sent]],
        ...conditionsOf(key, condition),
        idempotentResult: { identity, answer },
        trace: true,
      });
    };
    const reply = await (capsule === undefined
      ? store()
      : this.#unanswered.send(key, capsule, store));
    return reply.failure === undefined ? succeed(reply.earlier ?? answer) : fail(reply.failure);
  }

  async #merge(
    write: KeyWrite,
    capsule: Capsule,
    condition: Turn['condition'],
  ): Promise<Result<VectorClock>> {
    const { key } = write;
    const reply = await this.#unanswered.send(key, capsule, (sent) =>
      this.#options.store(key, {
        type: 'storage.merge',
        keyspace: 'user',
        writes: [[key, sent]],
        ...conditionsOf(key, condition),
        ...(write.isLoad === true && { isLoad: true }),
        trace: true,
      }),
    );
    if (reply.failure === undefined) return succeed(reply.versions[0]?.[1] ?? versionOf(capsule));
    const { failure, isRepeated } = reply;
    if (!isRepeated) return fail(failure);
    if (isConflict(failure) || failure.type === 'version-conflict')
      return fail(unknownOutcome(key));
    return fail(this.#options.machine === undefined ? failure : failureOfRepeatedWrite(failure));
  }

  /**
   * Returns the next counter. An earlier incarnation, or the same writer id in an earlier era, may already
   * have counted past this incarnation's first counter.
   */
  #count(held: Capsule | undefined): number {
    const { writer, machine } = this.#options;
    if (machine !== undefined) {
      const own = withoutEra(writer);
      for (const [id, count] of versionOf(held)) {
        if (count > this.#lastCounter && withoutEra(id) === own) this.#lastCounter = count;
      }
    }
    this.#lastCounter += 1;
    return this.#lastCounter;
  }
}

function firstMerge(
  key: Key,
  held: Capsule | undefined,
  operand: MergeOperand,
  by: Omit<Parameters<typeof applyMerge>[2], 'dependencies'>,
): Result<Capsule> {
  const merged = applyMerge(held, operand, { ...by, dependencies: NO_DEPENDENCIES });
  if (!('mismatch' in merged)) return succeed(merged);
  const detail = `${JSON.stringify(key)} holds a ${merged.mismatch.held}. Delete it first.`;
  return fail({ type: 'lattice-mismatch', key, detail });
}

/**
 * The failure for a write that was resent, and refused for a condition or a lock. The refusal answers only
 * one of its copies. Another may have been applied, so a new write could take effect a second time.
 */
const unknownOutcome = (key: Key): Failure => ({
  type: 'unavailable',
  key,
  detail:
    `The key ${JSON.stringify(key)} was in use while storage was not answering, so this write may or may not have ` +
    'taken effect. Read the key; send an Idempotency-Key to learn the outcome of such a write.',
});

/** The entry of a recorded answer's `results` that holds the etag. No user key is empty. */
const ETAG_RESULT = '';

const conditionsOf = (key: Key, condition: Turn['condition']) =>
  condition && { conditions: new Map([[key, condition]]) };

/**
 * Decodes the recorded answer of a write. Fails if storage has dropped the answer and kept only its summary.
 */
function writtenOf(
  { results, failure }: InvocationAnswer,
  key: Key,
  isReplayed: boolean,
): Result<WrittenKey> {
  if (failure !== undefined) return fail(failure);
  const text = must(results.get(localName(key)), 'the answer to a write names its key');
  const version: VersionVector = JSON.parse(text);
  assert(
    Object.values(version).every((count) => Number.isFinite(count)),
    'the answer to a write is a version',
  );
  return succeed({ version, etag: results.get(ETAG_RESULT), isReplayed });
}
