/**
 * The executor's side of `cloud.invocation.key`: the path from which a key is derived, and the list items
 * whose keys a request carries.
 */
import { type CallId, keyPathOf, type NodeMoves, type SentList, tagOfText } from '@stormglass/core';
import { parseFamilyKeys, type SentItem } from '../../protocol/values/family-keys.ts';
import type { LocalAttempt } from './local-attempt.ts';

type Start = LocalAttempt['start'];

interface Inherited {
  readonly lists: ReadonlyMap<string, SentList>;
  readonly keyNames: NodeMoves;
}

const inheritedByStart = new WeakMap<Start, Inherited>();

/** The idempotency keys that a retry inherits from earlier runs. */
export function inheritedBy(start: Start): Inherited | undefined {
  if (start.family === undefined) return undefined;
  const known = inheritedByStart.get(start);
  if (known !== undefined) return known;
  const { lists, keyNames } = parseFamilyKeys(start.family);
  const inherited = { lists: new Map(lists), keyNames: new Map(keyNames) };
  inheritedByStart.set(start, inherited);
  return inherited;
}

/**
 * The path from which the call's key is derived. `undefined` in the usual case that this is the call's own
 * path.
 */
export function otherKeyPathOf(start: Start, call: CallId): string | undefined {
  const path = keyPathOf(call, inheritedBy(start)?.keyNames);
  return path === call.path ? undefined : path;
}

/** An id for a list that is the same in all attempts and retries. */
export const listTagOf = (start: Start, list: CallId): string =>
  tagOfText(otherKeyPathOf(start, list) ?? list.path);

/**
 * The enclosing list items whose key an unsafe request contains. Either the call read its key itself, or an
 * outer call of the item passed a key down.
 */
export function sentItemsOf(
  start: Start,
  call: CallId,
  { hasReadKey, showsCallKey }: { readonly hasReadKey: boolean; readonly showsCallKey: boolean },
): SentItem[] | undefined {
  const { item: own, path } = call;
  if (own === undefined) return undefined;
  const isNested = path !== `${own.list.id.path}[${own.index}]`;
  if (!(hasReadKey || isNested) || !showsCallKey) return undefined;
  const items: SentItem[] = [];
  for (let item: CallId['item'] = own; item !== undefined; item = item.list.id.item) {
    const { id, eachKey, isTold, digests } = item.list;
    const isKnown = isTold || eachKey !== undefined;
    items.push({
      list: listTagOf(start, id),
      index: item.index,
      eachKey,
      digests: isKnown ? undefined : digests(),
    });
  }
  return items;
}

const warnedLists = new WeakSet<object>();

/**
 * The warning for a call that has read its key, but sends an unsafe request that contains neither the key nor
 * an idempotency header. The request may contain a hash of the key. Each list warns once, and only in a
 * run that shares its keys with other runs.
 */
export function warningOfHiddenKey({ firstRun }: Start, { item: own }: CallId): string | undefined {
  if (firstRun === undefined) return undefined;
  for (let item = own; item !== undefined; item = item.list.id.item) {
    const { list } = item;
    if (list.eachKey !== undefined || warnedLists.has(list)) continue;
    warnedLists.add(list);
    return (
      `An item of ${list.id.path} read cloud.invocation.key, but sent a request that does ` +
      'not contain that key. If the request contains a part or a hash of the key, an item ' +
      "that has another position in a retry sends another item's key. Give the node an " +
      'eachKey.'
    );
  }
  return undefined;
}

/** Call when the gateway has answered a request with the items of this call. */
export function noteItemsReported({ item: own }: CallId): void {
  for (let item = own; item !== undefined; item = item.list.id.item) item.list.isTold = true;
}
