/**
 * The names of a list's items, and whether their keys still mean the same items in a new attempt or a retry
 * (docs/reference/effects.md#lists).
 */
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import { tagOfText } from '../lattice/etag.ts';
import { valueAtSteps } from '../text/value-path.ts';

/** A list of which at least one item has sent its key. */
export interface SentList {
  readonly eachKey?: string | undefined;
  /** Without `eachKey`: the digests of all its items in a row, and the positions whose keys were sent. */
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

/** `7` and `"7"` are one name, since a service may give an id as either. `undefined` if the item has none. */
export function itemNameOf(item: EncodedValue, eachKey: string): string | undefined {
  const path = eachKey === '.' ? [] : eachKey.split('.');
  const value = valueAtSteps(JSON.parse(item), path);
  const isName =
    typeof value === 'number' ||
    (typeof value === 'string' && value !== '' && value.length <= NAME_LENGTH_MAX);
  return isName ? String(value).toWellFormed() : undefined;
}

/** The failure of a list in which an item has no name, or that of another. */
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
        ? `item ${index} has no number there, and no string of 1 to ${NAME_LENGTH_MAX} characters`
        : `the items ${first} and ${index} both have ${JSON.stringify(name.slice(0, 40))} there`;
    return {
      type: 'invalid-request',
      detail: `${path} has "eachKey": ${JSON.stringify(eachKey)}, but ${wrong}.`,
    };
  }
  return undefined;
}

/** The list after a later attempt has sent keys too. A position beyond its end keeps its digest. */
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

/** By digest, the first of the positions that have another item in `other`. */
function changedPlacesOf(own: readonly string[], other: readonly string[]): Map<string, number> {
  const places = new Map<string, number>();
  for (const [at, digest] of own.entries())
    if (digest !== other[at] && !places.has(digest)) places.set(digest, at);
  return places;
}

/**
 * Fails if a key that was sent would go to another item, or its item would get another key.
 * @returns the positions whose key was sent, and whose item has only changed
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
      `${path} has sent its keys with ${eachKeyText(before.eachKey)}, and now has ${eachKeyText(eachKey)}. ` +
        'Its items would be sent again with other keys. Put that back, and retry.',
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
      `An item of ${path} has moved from position ${move}, after the key of position ${at} was sent. ` +
        'Keys follow positions, so one item would get the key of another. Retry with the items in their former places, ' +
        'and give the node an "eachKey" for new runs.',
    );
  }
  return succeed(changed.filter((at) => at < now.length));
}

/**
 * A list as a checkpoint remembers it: the digests of its items in a row, or with `eachKey` of their names.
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
 * The failure of a list in which one item would continue from the outcomes of another. A checkpoint knows an
 * item by its position.
 * @param begun the positions of which the checkpoint has outcomes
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
    `Items of ${path} have passed a checkpoint, which knows them by their positions, and the list now has others there. ` +
    'Retry with those items in their former places. New items may follow them.';
  return { type: 'retry-does-not-fit', node: path, detail };
}
