/**
 * The owner's state for one promotion of a key, from inviting the replicas to dismissing them.
 */
import type { Capsule, Key, StorageId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import type { Cancel } from '../../ports/timers.ts';
import { storageAddress } from '../../protocol/address.ts';
import type { Saved } from '../values/group-commit.ts';
import { isApplied } from '../admission/write-admission.ts';
import { emitGossip, Gossip } from './gossip.ts';
import { forReplica } from './joinable.ts';
import type { ReplicaContext } from './replica-context.ts';
import type { Question } from './replica-links.ts';

export interface TenureOptions {
  readonly id: string;
  readonly key: Key;
  /** The nodes that hold the key, with the owner first. */
  readonly nodes: readonly StorageId[];
  readonly durable: () => Capsule | undefined;
  /** Joins a replica's value into the owner's, saves and pushes it. */
  readonly join: (value: Capsule, done: Saved) => void;
}

export class Tenure {
  readonly id: string;
  readonly nodes: readonly StorageId[];
  readonly gossip: Gossip;
  stage: 'promoting' | 'active' | 'recalling' | 'returned' = 'promoting';
  readonly #context: ReplicaContext;
  readonly #options: TenureOptions;
  #invitations: readonly Cancel[] = [];
  /**
   * The callbacks that are waiting for the next round of collection. `undefined` while no round is in
   * progress.
   */
  #collectors: (() => void)[] | undefined;

  constructor(context: ReplicaContext, options: TenureOptions) {
    const { id, key, nodes } = options;
    this.#context = context;
    this.#options = options;
    this.id = id;
    this.nodes = nodes;
    this.gossip = new Gossip(context, { key, tenure: id, nodes, durable: () => this.value() });
  }

  /** The owner's durable value, for a replica. */
  value(): Capsule | undefined {
    const durable = this.#options.durable();
    return durable && forReplica(durable);
  }

  /** Call once the list of the replicas is durable. `then` does not run if they are recalled first. */
  invite(then: () => void): void {
    if (this.stage !== 'promoting') return;
    const question = { type: 'storage.replicate', ...this.#name() } as const;
    this.#invitations = this.#askAll({ ...question, nodes: [...this.nodes] }, () => {
      if (this.stage !== 'promoting') return;
      this.stage = 'active';
      then();
    });
  }

  /** Calls back when the owner has saved every write that a replica had acknowledged before this call. */
  collect(then: () => void): void {
    if (this.#collectors === undefined) this.#collectFor([then]);
    else this.#collectors.push(then);
  }

  /**
   * Recalls the replicas. Calls `then` when the owner has saved every write that they accepted, and they have
   * dropped the key.
   */
  recall(then: () => void): void {
    this.stage = 'recalling';
    for (const cancel of this.#invitations) cancel();
    this.gossip.close();
    this.#askAll({ type: 'storage.collect', ...this.#name(), isRecall: true }, () => {
      this.stage = 'returned';
      this.#askAll({ type: 'storage.dismiss', ...this.#name() }, then);
    });
  }

  /** Saves what a replica has sent. */
  take(from: string, value: Capsule, done: Saved, isCollected = false): void {
    const { key, nodes, durable, join } = this.#options;
    if (this.stage === 'returned' || isApplied(durable(), value)) done();
    else {
      join(value, (failure) => {
        if (failure === undefined)
          emitGossip(this.#context, { from, key, capsule: value }, durable() ?? value, {
            nodes,
            isCollected,
          });
        done(failure);
      });
    }
  }

  #name(): { readonly key: Key; readonly tenure: string } {
    return { key: this.#options.key, tenure: this.id };
  }

  #collectFor(collectors: readonly (() => void)[]): void {
    this.#collectors = [];
    this.#askAll({ type: 'storage.collect', ...this.#name(), isRecall: false }, () => {
      for (const then of collectors) then();
      const next = this.#collectors ?? [];
      this.#collectors = undefined;
      if (next.length > 0) this.#collectFor(next);
    });
  }

  /** Calls back when each replica has answered, and the values in the answers are saved. */
  #askAll(question: Question, then: () => void): readonly Cancel[] {
    const { links, ports } = this.#context;
    const replicas = this.nodes.slice(1);
    let left = replicas.length;
    if (left === 0) then();
    const onAnswer = (node: StorageId, value: Capsule | undefined): void => {
      const onSaved: Saved = (failure) => {
        if (failure === undefined) left -= 1;
        else ports.timers.after(REQUEST_RETRY_MS, () => onAnswer(node, value));
        if (left === 0) then();
      };
      if (value === undefined) onSaved();
      else this.take(storageAddress(node), value, onSaved, true);
    };
    return replicas.map((node) => links.ask(node, question, (value) => onAnswer(node, value)));
  }
}
