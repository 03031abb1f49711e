/**
 * What the client role writes to single keys, for whoever uses the API without a function: puts and
 * deletes, also those that their client has named and may send again.
 */
import { toVersionVector, type VersionVector, versionVector } from '@stormglass/contract';
import {
  type Capsule,
  deletion,
  EMPTY_CLOCK,
  type EncodedValue,
  etagOfValue,
  fail,
  type HybridTimestamp,
  type InvocationId,
  isDeleted,
  type Key,
  must,
  newestTimestamp,
  nextTimestamp,
  NO_DEPENDENCIES,
  type Precondition,
  registerOf,
  registerWrite,
  type Result,
  succeed,
  type VectorClock,
  versionConflict,
  versionOf,
  withTombstonesOf,
  type WriterId,
} from '@stormglass/core';
import type { IdempotencyLocks } from '../idempotency/idempotency-locks.ts';
import type { Clock } from '../ports/clock.ts';
import { failureOfRefusal } from '../ports/store.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { InvocationAnswer, RequestIdentity } from '../protocol/values/request-identity.ts';
import { KeyLocks } from './key-locks.ts';
import { UnansweredWrites } from './unanswered-writes.ts';

/** `null` deletes. */
export interface KeyWrite {
  readonly key: Key;
  readonly value: EncodedValue | null;
  readonly precondition?: Precondition | undefined;
}

export interface WrittenKey {
  readonly version: VersionVector;
  /** Of what was written; a delete has none. */
  readonly etag: string | undefined;
  readonly isReplayed: boolean;
}

type Unaddressed<Type extends 'storage.merge' | 'storage.commit'> = Omit<
  MessageOf<Type>,
  'request' | 'from'
>;

export interface KeyWriterOptions {
  /** Never used before in this cluster. */
  readonly writer: WriterId;
  readonly clock: Clock;
  readonly idempotency: IdempotencyLocks;
  readonly get: (key: Key) => Promise<Capsule | undefined>;
  /** Asks the owner of a key until it answers. */
  readonly store: (
    owned: string,
    message: Unaddressed<'storage.merge'> | Unaddressed<'storage.commit'>,
  ) => Promise<MessageOf<'storage.write-result'>>;
}

export class KeyWriter {
  readonly #options: KeyWriterOptions;
  readonly #unanswered = new UnansweredWrites();
  readonly #locks = new KeyLocks();
  #lastCounter = 0;
  #lastIdempotentWrite = 0;
  #lastTimestamp: HybridTimestamp = 0;

  constructor(options: KeyWriterOptions) {
    this.#options = options;
  }

  write(write: KeyWrite): Promise<Result<WrittenKey>> {
    return this.#makeAndStore(write, async (capsule) => {
      const merged =
        capsule === undefined ? succeed(EMPTY_CLOCK) : await this.#merge(write, capsule);
      if (!merged.ok) return merged;
      return succeed({
        version: toVersionVector(merged.value),
        etag: etagOfValue(capsule),
        isReplayed: false,
      });
    });
  }

  /**
   * A put, or a delete where the value is `null`, that its client has named: made once, and answered
   * the same whenever it comes again. The version is that of the write and of what it replaced.
   */
  writeOnce(identity: RequestIdentity, write: KeyWrite): Promise<Result<WrittenKey>> {
    const { key } = write;
    const { writer, idempotency } = this.#options;
    this.#lastIdempotentWrite += 1;
    const invocation = `${writer}.put${this.#lastIdempotentWrite}`;
    return idempotency.runOnce(identity, invocation, {
      replay: (answer) => writtenOf(answer, key, true),
      run: async () => {
        const committed = await this.#makeAndStore(write, (capsule) =>
          this.#commit(identity, invocation, write, capsule),
        );
        idempotency.release(identity.key, committed.ok ? committed.value : undefined);
        if (!committed.ok) return committed;
        return succeed(writtenOf(committed.value, key, false));
      },
    });
  }

  /** A conditional write goes alone: sent together with others of this client, it would share their fate. */
  #makeAndStore<T>(
    write: KeyWrite,
    store: (capsule: Capsule | undefined) => Promise<Result<T>>,
  ): Promise<Result<T>> {
    const mode = write.precondition === undefined ? 'shared' : 'exclusive';
    return this.#locks.hold(write.key, mode, async () => {
      const made = await this.#make(write);
      return made.ok ? store(made.value) : made;
    });
  }

  /** `undefined` where there is nothing to delete. */
  async #make({ key, value, precondition }: KeyWrite): Promise<Result<Capsule | undefined>> {
    const found = await this.#options.get(key).catch(failureOfRefusal);
    const isDamaged = found !== undefined && 'detail' in found;
    // What is damaged can be replaced, but not compared.
    if (isDamaged && precondition !== undefined) return fail(found);
    const held = isDamaged ? undefined : found;
    const conflict =
      precondition &&
      versionConflict(precondition, etagOfValue(held), `The key ${JSON.stringify(key)}`);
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
    // A new epoch would only make those who merge into it now begin again.
    if (value === null && !isDamaged && isFree && held?.kind !== 'register') return succeed(held);
    this.#lastCounter += 1;
    const by = {
      writer: this.#options.writer,
      counter: this.#lastCounter,
      timestamp: this.#tick(held),
      key,
    };
    if (value === null) {
      return succeed(deletion(held, { ...by, dependencies: NO_DEPENDENCIES }));
    }
    const write = {
      level: 'lww',
      value,
      seen: held,
      causalContext: NO_DEPENDENCIES,
      ...by,
    } as const;
    return succeed(withTombstonesOf(held, registerOf(registerWrite(write))));
  }

  /** Makes the answer durable together with the write. */
  async #commit(
    identity: RequestIdentity,
    invocation: InvocationId,
    write: KeyWrite,
    capsule: Capsule | undefined,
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
    const store = (sent?: Capsule): Promise<MessageOf<'storage.write-result'>> => {
      const clock = versionOf(sent);
      results.set(key, JSON.stringify(toVersionVector(clock)));
      return this.#options.store(identity.key, {
        type: 'storage.commit',
        invocation,
        attempt: 1,
        ordinal: 1,
        writes: sent === undefined ? [] : [[key, sent]],
        ...conditionsOf(write),
        idempotentResult: { identity, answer },
        trace: true,
      });
    };
    const reply = await (capsule === undefined
      ? store()
      : this.#unanswered.send(key, capsule, store));
    return reply.failure === undefined ? succeed(reply.earlier ?? answer) : fail(reply.failure);
  }

  async #merge(write: KeyWrite, capsule: Capsule): Promise<Result<VectorClock>> {
    const { key } = write;
    const reply = await this.#unanswered.send(key, capsule, (sent) =>
      this.#options.store(key, {
        type: 'storage.merge',
        space: 'user',
        writes: [[key, sent]],
        ...conditionsOf(write),
        trace: true,
      }),
    );
    if (reply.failure !== undefined) return fail(reply.failure);
    return succeed(reply.versions[0]?.[1] ?? versionOf(capsule));
  }

  #tick(held: Capsule | undefined): HybridTimestamp {
    const seen = held === undefined ? 0 : newestTimestamp(held);
    const previous = Math.max(this.#lastTimestamp, seen);
    this.#lastTimestamp = nextTimestamp(
      previous,
      this.#options.clock.wallMs(),
      this.#options.writer,
    );
    return this.#lastTimestamp;
  }
}

/** Where a kept answer has the tag: no key is empty. */
const ETAG_RESULT = '';

const conditionsOf = ({ key, precondition }: KeyWrite) =>
  precondition && { conditions: new Map([[key, precondition]]) };

const writtenOf = ({ results }: InvocationAnswer, key: Key, isReplayed: boolean): WrittenKey => ({
  version: versionVector.parse(
    JSON.parse(must(results.get(key), 'the answer to a write names its key')),
  ),
  etag: results.get(ETAG_RESULT),
  isReplayed,
});
