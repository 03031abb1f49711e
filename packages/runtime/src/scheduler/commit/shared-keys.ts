/**
 * Decides which locks a run shares with other runs (docs/internals/commits.md#shared-locks): those of the
 * keys that its code provably cannot write, and of those that it has promised not to write.
 */
import { type DagNode, isRangeName, type Key, localName, rangeOfName } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { Plan } from '../registry/plan.ts';
import type { Invocation } from '../state/invocation.ts';

const ANY_KEY: readonly string[] = [''];

export class SharedKeys {
  readonly #prefixesOfNode: Ports['writtenPrefixesOf'];
  readonly #prefixes = new WeakMap<Plan, readonly string[]>();
  readonly #promised = new WeakMap<Invocation, Set<Key>>();

  constructor({ writtenPrefixesOf }: Ports) {
    this.#prefixesOfNode = writtenPrefixesOf;
  }

  /** Records that the run will not write these keys. */
  add(invocation: Invocation, keys: readonly Key[] | undefined): void {
    if (keys === undefined) return;
    const promised = this.#promised.get(invocation) ?? new Set();
    for (const key of keys) promised.add(key);
    this.#promised.set(invocation, promised);
  }

  /** Call when the run has ended a transaction and released its locks. */
  forget(invocation: Invocation): void {
    this.#promised.delete(invocation);
  }

  /** @param name a key, or the name of a range */
  has(invocation: Invocation, name: Key): boolean {
    const { plan, request } = invocation;
    if (this.#promised.get(invocation)?.has(name) === true) return true;
    const prefixes = request.store === undefined ? this.#prefixesOf(plan) : ANY_KEY;
    if (!isRangeName(name)) return !prefixes.some((prefix) => localName(name).startsWith(prefix));
    const range = rangeOfName(name);
    const start = range?.index.fields.length === 0 ? range.prefix : (range?.index.prefix ?? '');
    return !prefixes.some((prefix) => start.startsWith(prefix) || prefix.startsWith(start));
  }

  #prefixesOf(plan: Plan): readonly string[] {
    const known = this.#prefixes.get(plan);
    if (known !== undefined) return known;
    const dags = [plan.dag, ...(plan.start.subDags?.values() ?? [])];
    const prefixes = dags.flatMap(({ nodes }) =>
      nodes.flatMap((node) => this.#writtenBy(plan, node)),
    );
    this.#prefixes.set(plan, prefixes);
    return prefixes;
  }

  #writtenBy({ definitions }: Plan, node: DagNode): readonly string[] {
    if (node.function === undefined) return [];
    const definition = definitions.get(node.function);
    return (definition && this.#prefixesOfNode?.(definition, node)) ?? ANY_KEY;
  }
}
