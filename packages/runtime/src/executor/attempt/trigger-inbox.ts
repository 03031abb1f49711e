/**
 * Collects a node's edge triggers until every upstream node has sent its trigger. A duplicate trigger counts
 * once (X4).
 */
import type { NodeId, ProtocolStrategies } from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';

export type Trigger = MessageOf<'executor.trigger'>;

export class TriggerInbox {
  readonly #expected: ReadonlyMap<NodeId, ReadonlySet<NodeId>>;
  readonly #strategies: ProtocolStrategies;
  readonly #arrived = new Map<NodeId, Map<NodeId, Trigger>>();

  /** @param expected the upstream nodes of each node */
  constructor(expected: ReadonlyMap<NodeId, ReadonlySet<NodeId>>, strategies: ProtocolStrategies) {
    this.#expected = expected;
    this.#strategies = strategies;
  }

  hasArrived(from: NodeId, to: NodeId): boolean {
    return this.#arrived.get(to)?.has(from) === true;
  }

  /** Returns all triggers of the node, by upstream node, once the last has arrived. */
  add(trigger: Trigger): ReadonlyMap<NodeId, Trigger> | undefined {
    const expected = this.#expected.get(trigger.to);
    if (expected === undefined || !expected.has(trigger.from)) return undefined;
    const arrived = this.#arrived.get(trigger.to) ?? new Map<NodeId, Trigger>();
    if (this.#strategies.isRepeatedTrigger(arrived, trigger.from)) return undefined;
    arrived.set(trigger.from, trigger);
    const isComplete = arrived.size === expected.size;
    this.#arrived.set(trigger.to, isComplete ? withoutValues(arrived) : arrived);
    return isComplete ? arrived : undefined;
  }
}

/**
 * Drops the values. A chain of nodes would otherwise keep every intermediate result until its attempt ends.
 */
function withoutValues(triggers: ReadonlyMap<NodeId, Trigger>): Map<NodeId, Trigger> {
  const kept = new Map<NodeId, Trigger>();
  for (const [from, trigger] of triggers)
    kept.set(from, { ...trigger, value: undefined, taken: undefined, outcomes: undefined });
  return kept;
}
