/**
 * Answers `storage.get` with the keys' durable values, and subscribes the requesting cache. Small values that
 * are immediately available share one reply. Every other value gets its own reply, so that no key waits for
 * another.
 */
import { type CapsuleOrAbsent, encodedBytes, type Failure, type Key } from '@stormglass/core';
import { PACED_BYTES_MIN } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import type { KeyAnswer } from '../../protocol/from-storage.ts';
import { keysOfGet } from '../../protocol/get-keys.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { ReplyPacer } from '../../turns/reply-pacer.ts';
import type { WriteAdmission } from '../admission/write-admission.ts';
import type { CacheIndex } from '../caches/cache-index.ts';
import type { Watchers } from '../caches/watchers.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { Expiries } from '../values/expiries.ts';
import type { NodeValues } from '../values/node-values.ts';

interface GetsParts {
  readonly address: Address;
  readonly ports: Ports;
  readonly values: NodeValues;
  readonly index: CacheIndex;
  readonly watchers: Watchers;
  readonly pacer: ReplyPacer;
  readonly expiries: Expiries;
  readonly admission: WriteAdmission;
  readonly replication: Replication;
  readonly nextArrival: () => number;
}

export class Gets {
  readonly #parts: GetsParts;

  constructor(parts: GetsParts) {
    this.#parts = parts;
  }

  onGet(message: MessageOf<'storage.get'>): void {
    const atHand: KeyAnswer[] = [];
    let isGathering = true;
    const onAnswer = (answer: KeyAnswer, bytes: number): void => {
      if (isGathering && bytes < PACED_BYTES_MIN) atHand.push(answer);
      else this.#reply(message, [answer]);
    };
    for (const key of keysOfGet(message)) this.#get(message, key, onAnswer);
    isGathering = false;
    this.#reply(message, atHand);
  }

  #get(
    message: MessageOf<'storage.get'>,
    key: Key,
    then: (answer: KeyAnswer, bytes: number) => void,
  ): void {
    const { from, request, keyspace, subscribe, isAny = false } = message;
    const { index, values, replication, pacer, expiries } = this.#parts;
    const arrival = this.#parts.nextArrival();
    // Subscribe before loading, so that no push is missed and a later unsubscribe is not overtaken.
    const registration = subscribe ? index.add(key, from).id : undefined;
    if (message.isWatch === true) this.#parts.watchers.add(from, key);
    const storeKey = storeKeyOf(keyspace, key);
    const ofReplica = isAny ? replication.held.durableOf(key) : undefined;
    const answer = (bytes: number): void => {
      const found = ofReplica ?? values.durable.get(storeKey) ?? 'absent';
      const failure = this.#whyNotServed(message, key, found);
      const served = { key, found, registration, arrival };
      then(failure === undefined ? served : { ...served, found: 'absent', failure }, bytes);
    };
    const serve = (): void =>
      values.durable.withLoaded([storeKey], () => {
        const found = values.durable.get(storeKey);
        const bytes = found === undefined || found === 'absent' ? 0 : encodedBytes(found);
        // Load the value again, because it may be evicted while the pacer delays the reply.
        const reply = (): void =>
          pacer.reply({ from, request, key }, bytes, () =>
            values.durable.withLoaded([storeKey], () => answer(bytes)),
          );
        if (expiries.isDue(found)) expiries.expire(storeKey, reply);
        else reply();
      });
    if (keyspace !== 'user' || isAny) serve();
    else replication.owned.collect(key, serve);
  }

  #reply(
    { from, request, keyspace }: MessageOf<'storage.get'>,
    [first, ...more]: readonly KeyAnswer[],
  ): void {
    if (first === undefined) return;
    this.#parts.ports.transport.send(from, {
      type: 'storage.get-result',
      request,
      from: this.#parts.address,
      keyspace,
      ...first,
      ...(more.length > 0 && { more }),
    });
  }

  #whyNotServed(
    { keyspace, subscribe }: MessageOf<'storage.get'>,
    key: Key,
    found: CapsuleOrAbsent,
  ): Failure | undefined {
    if (found !== 'absent')
      return subscribe ? this.#parts.admission.checkStored(key, found) : undefined;
    const damage = this.#parts.values.durable.damageOf(storeKeyOf(keyspace, key));
    return damage && { ...damage, key };
  }
}
