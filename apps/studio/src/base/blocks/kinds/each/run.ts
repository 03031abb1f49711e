/** The first node of a *For each*. */
import { valueAtSteps } from '@stormglass/core';
import type { FormOf, OnlyNew } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { holdAll } from '../../code/conditions.ts';
import { blamed, fillNeeded, valueError } from '../../code/fill.ts';
import { inKey } from '../../code/in-key.ts';
import { failUnlessStopping } from '../../code/limit.ts';
import { shortText } from '../../code/read-as.ts';

/** An item with the name that its node's `eachKey` reads. No two items of a list have the same. */
export interface KeyedItem {
  readonly id: string;
  readonly item: unknown;
  /** With *Only new items*, the key that remembers it. */
  readonly claim?: string;
  /** The steps that took effect in an earlier run, before the item failed. */
  readonly done?: Done;
}

/** The results of the blocks of an item that are not run again, by the blocks' first ids. */
export type Done = Readonly<Record<string, unknown>>;

// A claim holds true, or {done} for an item that has failed after one of its requests took effect.
export function doneIn(claim: unknown): Done | undefined {
  const { done }: { done?: Done } = Object(claim);
  return done;
}

/** The result of the first node. A trace may have only its beginning, so the numbers come first. */
export interface Filtered {
  readonly listed?: number;
  readonly untested?: number;
  readonly notNew?: number;
  readonly hasMore?: boolean;
  readonly isKeyed?: true;
  readonly failures: readonly unknown[];
  readonly items: readonly unknown[];
  readonly notNewIds?: readonly string[];
}

// The items that pass the filter. If the others are to go on, one that it cannot test has failed.
export async function playEach(form: FormOf<'each'>, scope: Scope): Promise<Filtered> {
  const list = await listOf(form, scope);
  const [passed, failures]: [KeyedItem[], unknown[]] = [[], []];
  const ids = new Set<string>();
  for (const item of list) {
    try {
      const own = { ...scope, item };
      if (!(await holdAll(form, own))) continue;
      checkUnique(form, item, ids);
      passed.push({ id: await idOf(form, own), item });
    } catch (error) {
      const { message, cause }: { message?: string; cause?: unknown } = Object(error);
      // A cause with a code is a fault of the request, and not of this item.
      if (form.mayFail !== true || 'code' in Object(cause)) throw error;
      console.warn(`An item has failed before it could run. ${message}`);
      failures.push({ item, error: { message } });
    }
  }
  const counts = { listed: list.length, untested: failures.length };
  if (form.onlyNew !== undefined) {
    const { items, notNewIds, ...rest } = await claimNew(form.onlyNew, passed, scope);
    return {
      ...counts,
      notNew: notNewIds.length,
      ...rest,
      isKeyed: true,
      failures,
      items,
      notNewIds,
    };
  }
  if (form.keyBy === undefined)
    return { ...counts, failures, items: passed.map(({ item }) => item) };
  const unnamed = passed.filter(({ id }) => id === '').length;
  if (unnamed > 0)
    console.warn(
      `${unnamed} of ${passed.length} items have no id in "${form.keyBy}", so their idempotency keys follow their order.`,
    );
  return { ...counts, isKeyed: true, failures, items: withDistinctIds(passed) };
}

export async function listOf(form: FormOf<'each'>, scope: Scope): Promise<unknown[]> {
  const list = await fillNeeded(form.list, scope);
  if (Array.isArray(list)) return list;
  const error = valueError(form.list, list, `is ${shortText(list)}, which is no list`);
  throw blamed(error, form.list, scope);
}

// Only new items needs an id. Otherwise an item without a usable one gets the empty text.
export async function idOf(
  { onlyNew, by = '', keyBy }: FormOf<'each'>,
  scope: Scope,
): Promise<string> {
  if (onlyNew !== undefined) {
    const id = String(await fillNeeded(by, scope, inKey)).toWellFormed();
    if (onlyNew.prefix.length + id.length <= 1000) return id;
    throw new RangeError(`The id ${shortText(id)} is too long for a key.`);
  }
  return keyBy === undefined ? '' : idAt(scope.item, keyBy);
}

// A function gets the bare item, so an item cannot be given another id. The set has the ids so far.
export function checkUnique({ uniqueBy }: FormOf<'each'>, item: unknown, ids: Set<string>): void {
  if (uniqueBy === undefined) return;
  const id = idAt(item, uniqueBy);
  if (id === '')
    throw new TypeError(`The item has no id in "${uniqueBy}", which tells the items apart.`);
  if (ids.has(id)) throw new Error(`An earlier item has the same id, ${shortText(id)}.`);
  ids.add(id);
}

// The empty text, unless the server would take the value as an item's name.
export function idAt(item: unknown, path: string): string {
  const id = valueAtSteps(item, path.split('.').filter(Boolean));
  const isUsable = typeof id === 'number' || (typeof id === 'string' && id.length <= 1000);
  return isUsable ? String(id).toWellFormed() : '';
}

// The first item with an id keeps it. Each other gets one that no item has, so that it cannot fail the list.
function withDistinctIds(items: readonly KeyedItem[]): KeyedItem[] {
  const taken = new Set(items.map(({ id }) => id));
  const repeats = new Map([['', 0]]);
  return items.map(({ id, item }) => {
    let [count, distinct] = [repeats.get(id), id];
    if (count !== undefined)
      while (taken.has(distinct)) distinct = `${id.slice(0, 900).toWellFormed()}#${(count += 1)}`;
    repeats.set(id, count ?? 1);
    taken.add(distinct);
    return { id: distinct, item };
  });
}

// All claims come before the first item runs. If each item made its own, two overlapping runs could each
// lock some ids, and both would restart after they had sent requests.
async function claimNew(onlyNew: OnlyNew, passed: readonly KeyedItem[], { cloud }: Scope) {
  const { prefix, atMost, thenStop } = onlyNew;
  const ids = [...new Set(passed.map(({ id }) => id))];
  const remembered = new Set<string>();
  for (let start = 0; start < ids.length; start += 10_000) {
    const batch = ids.slice(start, start + 10_000);
    const values: unknown[] = Object(await cloud.get(batch.map((id) => prefix + id)));
    for (const [at, id] of batch.entries())
      if (values[at] !== undefined && doneIn(values[at]) === undefined) remembered.add(id);
  }
  const hasMore = ids.length - remembered.size > atMost;
  if (hasMore) failUnlessStopping(onlyNew, 'new items');
  const [items, notNewIds]: [KeyedItem[], string[]] = [[], []];
  for (const { id, item } of passed) {
    const claim = prefix + id;
    if (!remembered.has(id) && items.length === atMost) continue;
    const claimed = remembered.has(id) ? undefined : await claimOne(claim, cloud);
    if (claimed === undefined) notNewIds.push(id);
    else items.push({ id, claim, item, ...claimed });
    remembered.add(id);
  }
  return { items, notNewIds, ...(thenStop && { hasMore }) };
}

// It gives undefined if another run has the item. Of several runs, exactly one gets it.
async function claimOne(
  claim: string,
  cloud: Scope['cloud'],
): Promise<{ done?: Done } | undefined> {
  if (await cloud.putIfAbsent(claim, true)) return {};
  let claimed: { done: Done } | undefined;
  await cloud.update(claim, (value) => {
    const done = doneIn(value);
    claimed = done && { done };
    return true;
  });
  return claimed;
}
