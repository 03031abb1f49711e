/**
 * Reaches storage and caches from outside any run: loads the initial data, writes, and inspects.
 */
import {
  applyMerge,
  assert,
  type Capsule,
  covers,
  type Failure,
  isMismatch,
  type Key,
  mismatchFailure,
  nextTimestamp,
  NO_DEPENDENCIES,
  startSession,
  versionOf,
  type WorkerId,
} from '@stormglass/core';
import { cacheAddress, type RoleMessage, storageAddress } from '@stormglass/runtime';
import type { Envelope } from '@stormglass/simulator';
import type { OutsideWrite } from './initial-data.ts';
import { LAB_ADDRESS, type LabCluster } from './lab-cluster.ts';
import type { LabTime } from './lab-time.ts';
import type { Program } from './program.ts';

const GATEWAY_ROUNDS_MAX = 20;

export class OutsideClient {
  readonly #cluster: LabCluster;
  readonly #time: LabTime;
  readonly #program: Program;
  #requests = 0;
  #merges = 0;

  constructor(cluster: LabCluster, time: LabTime, program: Program) {
    this.#cluster = cluster;
    this.#time = time;
    this.#program = program;
  }

  /** Fills storage and caches. Returns the updates that are in flight to caches with an older state. */
  async load(): Promise<Envelope[]> {
    const { stored, cached } = this.#program.data;
    await this.#createIndexes();
    const failure = await this.#join([...stored], false);
    if (failure !== undefined) throw new Error(`The data cannot be stored: ${failure.detail}`);
    const updates: Envelope[] = [];
    // A cache gets an older state as the answer to its fetch, as if it had asked earlier.
    this.#cluster.intercept = (envelope) => {
      const { message } = envelope;
      if (message.type !== 'storage.get-result') return false;
      const { key } = message;
      const capsule = stored.get(key);
      const found = cached.get(envelope.toMachine)?.get(key);
      if (found === undefined || found === capsule || found === message.found) return false;
      this.send({ ...envelope, message: { ...message, found } });
      const { from } = envelope;
      if (capsule !== undefined)
        updates.push({ ...envelope, message: { type: 'cache.update', from, key, capsule } });
      return true;
    };
    for (const [worker, copies] of cached) await this.#warm(worker, [...copies.keys()]);
    return updates;
  }

  /** Sends a message in the name of a role. */
  send({ from, fromMachine, to, message }: Envelope): void {
    this.#cluster.network
      .transportOf(from, this.#cluster.lifetimeOf(fromMachine))
      .send(to, message);
  }

  async write({ key, value, operand, capsule }: OutsideWrite): Promise<Failure | undefined> {
    if (capsule !== undefined) return this.#join([[key, capsule]], true);
    if (operand !== undefined) {
      this.#merges += 1;
      const merged = applyMerge(this.#cluster.stored().get(key), operand, {
        writer: `api.1-${this.#merges + 1}`,
        counter: 1,
        timestamp: nextTimestamp(0, this.#time.clock.wallMs()),
        dependencies: NO_DEPENDENCIES,
      });
      return isMismatch(merged)
        ? mismatchFailure(key, merged.mismatch)
        : this.#join([[key, merged]], true);
    }
    const writing = this.#cluster.client.write({
      key,
      value: value === undefined ? null : JSON.stringify(value),
    });
    await this.#time.settle();
    const written = await writing;
    return written.ok ? undefined : written.failure;
  }

  /** Whether the worker's cache already has every write of the capsule. */
  isCached(worker: WorkerId, key: Key, capsule: Capsule): boolean {
    const held = this.#cluster.cached(worker, key) ?? 'absent';
    return held !== 'absent' && covers(versionOf(held), versionOf(capsule));
  }

  /** Call while storage is empty, so that each index is built in one step. */
  async #createIndexes(): Promise<void> {
    const { indexes } = this.#program;
    if (indexes.length === 0) return;
    const gateway = this.#cluster.client.indexes;
    const created = await this.#answerOf(gateway.create(indexes));
    if (!created.ok) throw new Error(`The indexes cannot be made: ${created.failure.detail}`);
    for (let round = 0; ; round += 1) {
      assert(round < indexes.length + GATEWAY_ROUNDS_MAX, 'an empty store builds its indexes');
      // Storage pauses for a millisecond before each step.
      await this.#time.pass(1);
      const states = await this.#answerOf(gateway.list());
      if (states.every(({ status }) => status === 'ready')) return;
    }
  }

  /** The gateway may ask storage several times, each time from a promise. */
  async #answerOf<T>(asking: Promise<T>): Promise<T> {
    const answers: T[] = [];
    void asking.then((answer) => answers.push(answer));
    for (let round = 0; answers.length === 0; round += 1) {
      assert(round < GATEWAY_ROUNDS_MAX, 'storage answers the gateway');
      await this.#time.settle();
    }
    return asking;
  }

  async #join(all: readonly [Key, Capsule][], trace: boolean): Promise<Failure | undefined> {
    for (const [owner, writes] of Map.groupBy(all, ([key]) =>
      this.#program.ring.ownerOf('user', key),
    )) {
      const reply = await this.#ask(storageAddress(owner), {
        type: 'storage.merge',
        ...this.#nextRequest(),
        keyspace: 'user',
        writes,
        trace,
      });
      if (reply?.type === 'storage.write-result' && reply.failure !== undefined)
        return reply.failure;
    }
    return undefined;
  }

  async #warm(worker: WorkerId, keys: Key[]): Promise<void> {
    const session = startSession({ invocation: 'warm up', attempt: 1, level: 'lww' });
    await this.#ask(cacheAddress(worker), {
      type: 'cache.get',
      ...this.#nextRequest(),
      executor: LAB_ADDRESS,
      node: '',
      session,
      trace: false,
      keys,
    });
  }

  async #ask(to: string, message: RoleMessage): Promise<RoleMessage | undefined> {
    await this.#time.run(0, () => this.#cluster.network.inject(to, message));
    return this.#cluster.lastReply;
  }

  #nextRequest(): { readonly request: number; readonly from: string } {
    this.#requests += 1;
    return { request: this.#requests, from: LAB_ADDRESS };
  }
}
