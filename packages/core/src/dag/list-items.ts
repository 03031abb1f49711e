/**
 * Names the items of a list, and checks that idempotency keys still refer to the same items in a new attempt
 * or a retry (docs/reference/effects.md#lists).
 */
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import { tagOfText } from '../lattice/etag.ts';
import { valueAtSteps } from '../text/value-path.ts';

/** A list in which at least one item has sent a request with its idempotency key. */
export interface SentList {
  readonly eachKey?: string | undefined;
  /** Without `eachKey`: the concatenated digests of all items, and the positions whose keys were sent. */
  readonly digests: string;
  readonly sent: readonly number[];
}

const DIGEST_LENGTH = 10;
const NAME_LENGTH_MAX = 1_000;

export const digestsOf = (items: readonly EncodedValue[]): string =>
  items.map((item) => tagOfText(item)).join('');

const listOf = (digests: string): string[] =>
  Array.from({ length: digests.length / DIGEST_LENGTH }, (_, at) =>
    digests.slice(at * DIGEST_LENGTH, (at + 1) * DIGEST_LENGTH),
  );

/**
 * Returns an item's name, or `undefined` if it has none. `7` and `"7"` are the same name, since a service may
 * return an id in either form.
 */
export function itemNameOf(item: EncodedValue, eachKey: string): string | undefined {
  const path = eachKey === '.' ? [] : eachKey.split('.');
  const value = valueAtSteps(JSON.parse(item), path);
  const isName =
    typeof value === 'number' ||
    (typeof value === 'string' && value !== '' && value.length <= NAME_LENGTH_MAX);
  return isName ? String(value).toWellFormed() : undefined;
}

/** Returns a failure if an item has no name, or if two items have the same name. */
export function checkItemNames(
  path: string,
  items: readonly EncodedValue[],
  eachKey: string,
): Failure | undefined {
  const seen = new Map<string, number>();
  for (const [index, item] of items.entries()) {
    const name = itemNameOf(item, eachKey);
    const first = name === undefined ? undefined : seen.get(name);
    if (name !== undefined && first === undefined) {
      seen.set(name, index);
      continue;
    }
    const wrong =
      name === undefined
        ? `item ${index} has neither a number nor a string of 1 to ${NAME_LENGTH_MAX} ` +
          'characters there'
        : `the items ${first} and ${index} both have ${JSON.stringify(name.slice(0, 40))} there`;
    return {
      type: 'invalid-request',
      detail: `${path} has "eachKey": ${JSON.stringify(eachKey)}, but ${wrong}.`,
    };
  }
  return undefined;
}

/**
 * Merges the records of two attempts. Positions beyond the end of the later list keep their earlier digests.
 */
export const joinSentLists = (earlier: SentList | undefined, later: SentList): SentList =>
  earlier === undefined
    ? later
    : {
        ...later,
        digests: later.digests + earlier.digests.slice(later.digests.length),
        sent: [...new Set([...earlier.sent, ...later.sent])],
      };

const eachKeyText = (eachKey: string | undefined): string =>
  eachKey === undefined ? 'no "eachKey"' : `"eachKey": ${JSON.stringify(eachKey)}`;

/** Among the positions at which the two lists differ, maps each digest in `own` to its first position. */
function changedPlacesOf(own: readonly string[], other: readonly string[]): Map<string, number> {
  const places = new Map<string, number>();
  for (const [at, digest] of own.entries())
    if (digest !== other[at] && !places.has(digest)) places.set(digest, at);
  return places;
}

/**
 * Fails if an idempotency key that was already sent would go to another item, or its item would get another
 * key.
 * @returns the positions whose key was sent, and whose item changed without moving
 */
export function changesOfList(
  path: string,
  before: SentList,
  { eachKey, digests }: { readonly eachKey: string | undefined; readonly digests: () => string },
): Result<number[]> {
  const failIncompatible = (detail: string) =>
    fail({ type: 'retry-does-not-fit', node: path, detail });
  if (eachKey !== before.eachKey)
    return failIncompatible(
      `${path} sent its idempotency keys with ${eachKeyText(before.eachKey)}, and now has ` +
        `${eachKeyText(eachKey)}. Its items would be sent again with different keys. Restore ` +
        'the earlier setting, and retry.',
    );
  if (eachKey !== undefined) return succeed([]);
  const [old, now] = [listOf(before.digests), listOf(digests())];
  const [left, taken] = [changedPlacesOf(old, now), changedPlacesOf(now, old)];
  const changed = before.sent.filter((at) => old[at] !== now[at]).toSorted((a, b) => a - b);
  for (const at of changed) {
    const [to, from] = [taken.get(old[at] ?? ''), left.get(now[at] ?? '')];
    if (to === undefined && from === undefined) continue;
    const move = to === undefined ? `${from} to ${at}` : `${at} to ${to}`;
    return failIncompatible(
      `An item of ${path} moved from position ${move}, after the idempotency key for ` +
        `position ${at} was sent. Keys follow positions, so one item would get the key of ` +
        'another. Retry with the items in their original positions, and give the node an ' +
        '"eachKey" for new runs.',
    );
  }
  return succeed(changed.filter((at) => at < now.length));
}

/**
 * A list as a checkpoint records it: the concatenated digests of its items or, with `eachKey`, of their
 * names.
 */
export type ListOutline = Pick<SentList, 'eachKey' | 'digests'>;

export const outlineOf = (
  items: readonly EncodedValue[],
  eachKey: string | undefined,
): ListOutline => ({
  eachKey,
  digests: digestsOf(
    eachKey === undefined ? items : items.map((item) => itemNameOf(item, eachKey) ?? ''),
  ),
});

/**
 * Returns a failure if an item would continue from another item's saved outcomes. That can happen because a
 * checkpoint identifies items by position.
 * @param begun the positions for which the checkpoint has outcomes
 */
export function checkMoves(
  path: string,
  before: ListOutline,
  begun: readonly number[],
  items: readonly EncodedValue[],
): Failure | undefined {
  const { digests } = outlineOf(items, before.eachKey);
  if (digests === before.digests) return undefined;
  const [old, now] = [listOf(before.digests), listOf(digests)];
  const fits =
    before.eachKey === undefined
      ? changesOfList(
          path,
          { ...before, sent: begun },
          { eachKey: undefined, digests: () => digests },
        ).ok
      : begun.every((at) => at >= now.length || old[at] === now[at]);
  if (fits) return undefined;
  const detail =
    `Items of ${path} passed a checkpoint, which identifies them by position, but the list ` +
    'now has different items in those positions. Retry with those items in their original ' +
    'positions. New items may follow them.';
  return { type: 'retry-does-not-fit', node: path, detail };
}
