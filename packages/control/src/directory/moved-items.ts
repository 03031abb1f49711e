/**
 * Refuses a retry that changes the positions of the items in an unfinished list. A checkpoint identifies an
 * item by its position, so an item would continue from another item's outcomes
 * (docs/reference/effects.md#lists).
 */
import { type Dag, type EncodedValue, type Failure, outlineOf, checkMoves } from '@stormglass/core';
import { begunIn, STATE } from '@stormglass/runtime';
import { jsonOrNothing } from '../effects/traced-run.ts';
import type { PastRun } from '../protocol/run-topics.ts';
import { isRecord } from '../service/json-values.ts';
import type { FittedRetry } from '../runs/renamed-nodes.ts';

const memberOf = (holder: unknown, name: string): unknown =>
  isRecord(holder) && Object.hasOwn(holder, name) ? holder[name] : undefined;

const textsOf = (items: readonly unknown[]): EncodedValue[] =>
  items.map((item) => JSON.stringify(item));

/**
 * Compares the lists that are given as arguments, before any run starts. The executor compares all other
 * lists.
 * @param past its arguments are keyed by the current node ids
 * @param sent the request's arguments: node → parameter → JSON text, or a reference
 */
export function checkMovedItems(
  { nodes, edges }: Pick<Dag, 'nodes' | 'edges'>,
  past: Pick<PastRun, 'arguments' | 'dags'>,
  { given, pathOf }: Pick<FittedRetry, 'given' | 'pathOf'>,
  sent: unknown,
): Failure | undefined {
  for (const { id, each: port, eachKey, arguments: defaults } of nodes) {
    if (port === undefined || given.has(id) || given.has(id + STATE.list)) continue;
    const begun = begunIn(given, id);
    if (begun.length === 0 || edges.some(({ to, parameter }) => to === id && parameter === port))
      continue;
    const called = memberOf(memberOf(jsonOrNothing(past.arguments), id), port);
    const earlier = past.dags?.[0]?.nodes.find((node) => pathOf(node.id) === id);
    const before = called ?? memberOf(earlier?.arguments, port);
    const own = memberOf(memberOf(sent, id), port);
    const now =
      typeof own === 'string' ? jsonOrNothing(own) : (own ?? called ?? memberOf(defaults, port));
    if (!Array.isArray(before) || !Array.isArray(now)) continue;
    const moved = checkMoves(id, outlineOf(textsOf(before), eachKey), begun, textsOf(now));
    if (moved !== undefined) return moved;
  }
  return undefined;
}
