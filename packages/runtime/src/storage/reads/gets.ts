/**
 * Answers `storage.get` with a key's durable value, and subscribes the cache that asks.
 */
import { type CapsuleOrAbsent, encodedBytes, type Failure } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { ReplyPacer } from '../../turns/reply-pacer.ts';
import type { WriteAdmission } from '../admission/write-admission.ts';
import type { CacheIndex } from '../caches/cache-index.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { Expiries } from '../values/expiries.ts';
import type { NodeValues } from '../values/node-values.ts';

interface GetsParts {
  readonly address: Address;
  readonly ports: Ports;
  readonly values: NodeValues;
  readonly index: CacheIndex;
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
    const arrival = this.#parts.nextArrival();
    // Subscribe before loading, so that no push is missed and a later unsubscribe is not overtaken.
    const registration = message.subscribe
      ? this.#parts.index.add(message.key, message.from).id
      : undefined;
    const storeKey = storeKeyOf(message.keyspace, message.key);
    const ofReplica =
      message.isAny === true ? this.#parts.replication.held.durableOf(message.key) : undefined;
    const answer = (): void => {
      const found = ofReplica ?? this.#parts.values.durable.get(storeKey) ?? 'absent';
      const failure = this.#whyNotServed(message, found);
      this.#parts.ports.transport.send(message.from, {
        type: 'storage.get-result',
        request: message.request,
        from: this.#parts.address,
        keyspace: message.keyspace,
        key: message.key,
        found: failure === undefined ? found : 'absent',
        registration,
        arrival,
        ...(failure && { failure }),
      });
    };
    const serve = (): void =>
      this.#parts.values.durable.withLoaded([storeKey], () => {
        const found = this.#parts.values.durable.get(storeKey);
        const bytes = found === undefined || found === 'absent' ? 0 : encodedBytes(found);
        // The value may be evicted while the reply waits for its turn.
        const reply = (): void =>
          this.#parts.pacer.reply(message, bytes, () =>
            this.#parts.values.durable.withLoaded([storeKey], answer),
          );
        if (this.#parts.expiries.isDue(found)) this.#parts.expiries.expire(storeKey, reply);
        else reply();
      });
    if (message.keyspace !== 'user' || message.isAny === true) serve();
    else this.#parts.replication.owned.collect(message.key, serve);
  }

  #whyNotServed(
    { keyspace, key, subscribe }: MessageOf<'storage.get'>,
    found: CapsuleOrAbsent,
  ): Failure | undefined {
    if (found !== 'absent')
      return subscribe ? this.#parts.admission.checkStored(key, found) : undefined;
    const damage = this.#parts.values.durable.damageOf(storeKeyOf(keyspace, key));
    return damage && { ...damage, key };
  }
}
