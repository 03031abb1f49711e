/**
 * The refusal of a retry that gives an unfinished list its items in other places. A checkpoint knows an item
 * by its position, so one item would go on from the outcomes of another (docs/effects.md#lists).
 */
import {
  changesOfList,
  type Dag,
  digestsOf,
  type EncodedValue,
  type Failure,
  itemNameOf,
} from '@stormglass/core';
import { doneItemsOf, type GivenOutcomes, STATE } from '@stormglass/runtime';
import { jsonOrNothing } from '../effects/traced-run.ts';
import type { PastRun } from '../protocol/run-topics.ts';
import { isRecord } from '../service/json-values.ts';
import type { FittedRetry } from './renamed-nodes.ts';

const memberOf = (holder: unknown, name: string): unknown =>
  isRecord(holder) && Object.hasOwn(holder, name) ? holder[name] : undefined;

/** The positions whose items have ended, or have outcomes in the checkpoint. */
function begunIn(given: GivenOutcomes, list: string): number[] {
  const done = (doneItemsOf(given, list)?.ranges ?? []).flatMap(([from, to]) =>
    Array.from({ length: to - from }, (_, at) => from + at),
  );
  const open = [...given.keys()].flatMap((path) =>
    path.startsWith(`${list}[`) ? Number.parseInt(path.slice(list.length + 1), 10) : [],
  );
  return [...new Set([...done, ...open])];
}

function hasMoved(
  before: readonly EncodedValue[],
  now: readonly EncodedValue[],
  begun: readonly number[],
  eachKey: string | undefined,
): boolean {
  if (eachKey === undefined) {
    const earlier = { digests: digestsOf(before), sent: begun };
    return !changesOfList('', earlier, { eachKey, digests: () => digestsOf(now) }).ok;
  }
  return begun.some((at) => {
    const [one, other] = [before[at], now[at]];
    if (one === undefined || other === undefined) return false;
    return itemNameOf(one, eachKey) !== itemNameOf(other, eachKey);
  });
}

const textsOf = (items: readonly unknown[]): EncodedValue[] =>
  items.map((item) => JSON.stringify(item));

/**
 * Compares the lists that come from arguments. The checkpoint itself has those from an edge or a key.
 * @param past its arguments are under the ids of today's nodes
 * @param sent the request's arguments: node → parameter → JSON text, or a reference
 */
export function refusalOfMovedItems(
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
    const earlier = past.dags?.[0]?.nodes.find((one) => pathOf(one.id) === id);
    const before = called ?? memberOf(earlier?.arguments, port);
    const own = memberOf(memberOf(sent, id), port);
    const now =
      typeof own === 'string' ? jsonOrNothing(own) : (own ?? called ?? memberOf(defaults, port));
    if (!Array.isArray(before) || !Array.isArray(now)) continue;
    if (!hasMoved(textsOf(before), textsOf(now), begun, eachKey)) continue;
    const detail =
      `Items of ${id} have passed a checkpoint, which knows them by their positions, and the list now has others there. ` +
      'Retry with those items in their former places. New items may follow them.';
    return { type: 'retry-does-not-fit', node: id, detail };
  }
  return undefined;
}
