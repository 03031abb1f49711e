/**
 * Replicates the registry of `main` from the controller's scheduler to the schedulers of the other machines:
 * first a full copy, then each change. Other spaces run only on the controller.
 *
 * Each follower has one message in flight at a time, which is resent until it is answered. So a follower
 * misses nothing when a link breaks, and applies everything in order.
 */
import type { MachineId } from '@stormglass/core';
import { BYTES_PER_TURN_MAX } from '../../limits.ts';
import type { Requests } from '../../messaging/requests.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { RegistryChange } from '../../protocol/values/registry-change.ts';
import type { Registry } from './registry.ts';

export interface Member {
  readonly id: MachineId;
  readonly incarnation: number;
  readonly state: 'joining' | 'ready' | 'draining';
}

type Update = Pick<MessageOf<'scheduler.follow'>, 'changes' | 'copy' | 'lastVersions'>;

interface Follower {
  readonly member: Member;
  /** The updates to send. The first is in flight. */
  readonly updates: Update[];
  request: number;
}

/** Short, because the first try can arrive before the scheduler of a newly ready machine has started. */
const RETRY_MS = 200;
/** The approximate size of a definition's record, excluding its code. */
const DEFINITION_BYTES = 500;

const weightOf = (change: RegistryChange): number =>
  change.type === 'put-function'
    ? DEFINITION_BYTES +
      change.definition.source.length +
      change.definition.javascript.length +
      (change.definition.artifact?.code.length ?? 0)
    : DEFINITION_BYTES * (change.type === 'put-dag' ? change.dag.nodes.length : 1);

function copyOf(registry: Registry): Update[] {
  const updates: Update[] = [];
  let changes: RegistryChange[] = [];
  let bytes = 0;
  for (const change of registry.asChanges()) {
    changes.push(change);
    bytes += weightOf(change);
    if (bytes < BYTES_PER_TURN_MAX) continue;
    updates.push({ changes, copy: 'part' });
    [changes, bytes] = [[], 0];
  }
  return [...updates, { changes, copy: 'end', lastVersions: registry.lastVersions() }];
}

export class RegistryFollowers {
  readonly #requests: Requests<undefined>;
  readonly #registry: Registry;
  readonly #term: number;
  readonly #followers = new Map<MachineId, Follower>();
  #waiter: (() => void) | undefined;

  constructor(requests: Requests<undefined>, registry: Registry, term: number) {
    this.#requests = requests;
    this.#registry = registry;
    this.#term = term;
  }

  /**
   * Updates the set of followers. A joining machine is not a follower yet, so it delays no change even if it
   * stays unreachable. It serves only after receiving a full copy, which includes all earlier changes.
   * @param others all machines except this machine
   */
  set(others: readonly Member[]): void {
    const members = others.filter(({ state }) => state !== 'joining');
    for (const [id, { member, request }] of this.#followers) {
      if (
        members.some(
          (candidate) => candidate.id === id && candidate.incarnation === member.incarnation,
        )
      )
        continue;
      this.#requests.cancel(request);
      this.#followers.delete(id);
    }
    for (const member of members) {
      if (this.#followers.has(member.id)) continue;
      const follower = { member, updates: copyOf(this.#registry), request: 0 };
      this.#followers.set(member.id, follower);
      this.#send(follower);
    }
    this.#wake();
  }

  /**
   * Sends changes to all followers. `then` runs when each machine has applied them or has left. Do not
   * publish again before that.
   */
  publish(changes: RegistryChange[], then: () => void): void {
    for (const follower of this.#followers.values()) {
      if (follower.updates.push({ changes }) === 1) this.#send(follower);
    }
    this.whenCopied(then);
  }

  /** `then` runs when all followers have acknowledged everything that was sent to them. */
  whenCopied(then: () => void): void {
    this.#waiter = then;
    this.#wake();
  }

  #send(follower: Follower): void {
    const [update] = follower.updates;
    if (update === undefined) return;
    const request = this.#requests.nextNumber();
    follower.request = request;
    this.#requests.send(
      `${SCHEDULER}/${follower.member.id}`,
      { type: 'scheduler.follow', request, from: SCHEDULER, term: this.#term, ...update },
      () => {
        follower.updates.shift();
        this.#send(follower);
        this.#wake();
      },
      { retryMs: RETRY_MS, isLostSilently: true },
    );
  }

  #wake(): void {
    const waiter = this.#waiter;
    if (waiter === undefined) return;
    for (const { updates } of this.#followers.values()) if (updates.length > 0) return;
    this.#waiter = undefined;
    waiter();
  }
}
