/** The last node of a *For each*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill } from '../../code/fill.ts';
import { failedBlockOf } from './failed-block.ts';
import type { Done, Filtered, KeyedItem } from './run.ts';

interface End {
  readonly error?: { readonly name?: string };
  readonly result?: unknown;
  readonly isSkipped?: true;
  readonly done?: Done;
}

export async function playCount(form: FormOf<'count'>, scope: Scope) {
  const filtered: Filtered = Object(await fill(form.items, scope));
  const ends: unknown[] = Object(await fill(form.results, scope));
  if (filtered.isKeyed !== true) return countOf(form, filtered, ends);
  const keyed: readonly KeyedItem[] = Object(filtered.items);
  // A failed item stays new, so that the next run tries it again. Its claim keeps what has taken effect.
  for (const [at, { claim, done: earlier }] of keyed.entries()) {
    const { error, done = earlier }: End = Object(ends[at]);
    if (claim === undefined || error === undefined) continue;
    await (done === undefined ? scope.cloud.delete(claim) : scope.cloud.put(claim, { done }));
  }
  return countOf(form, { ...filtered, items: keyed.map(({ item }) => item) }, ends);
}

// The items that have passed, with their results, and those that have failed.
export function countOf(
  { isRow, mayFail }: Pick<FormOf<'count'>, 'isRow' | 'mayFail'>,
  { hasMore, ...filtered }: Filtered,
  ends: readonly unknown[],
) {
  const [items, results]: [unknown[], unknown[]] = [[], []];
  const failures = [...filtered.failures];
  for (const [at, item] of filtered.items.entries()) {
    const { error, result, isSkipped }: End = Object(ends[at]);
    // A function's result may say that all went well with error: null, as many services do.
    if (mayFail && error)
      failures.push({ item, error: isRow ? { ...error, ...failedBlockOf(error.name) } : error });
    else if (!isRow || isSkipped !== true) {
      items.push(item);
      results.push((isRow ? result : ends[at]) ?? null);
    }
  }
  const counts = { items, results, count: items.length, failed: failures.length, failures };
  return hasMore === undefined ? counts : { ...counts, hasMore };
}
