/** The last node of a *For each*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill } from '../../code/fill.ts';

export async function playCount(form: FormOf<'count'>, scope: Scope) {
  return countOf(
    form,
    Object(await fill(form.items, scope)),
    Object(await fill(form.results, scope)),
  );
}

// The items that have passed, with their results, and those that have failed.
export function countOf(
  { isRow, mayFail }: Pick<FormOf<'count'>, 'isRow' | 'mayFail'>,
  filtered: { readonly items: readonly unknown[]; readonly failures: readonly unknown[] },
  ends: readonly unknown[],
) {
  const [items, results]: [unknown[], unknown[]] = [[], []];
  const failures = [...filtered.failures];
  for (const [at, item] of filtered.items.entries()) {
    const end: { error?: unknown; result?: unknown; isSkipped?: true } = Object(ends[at]);
    if (mayFail && end.error !== undefined) failures.push({ item, error: end.error });
    else if (!isRow || end.isSkipped !== true) {
      items.push(item);
      results.push((isRow ? end.result : ends[at]) ?? null);
    }
  }
  return { items, results, count: items.length, failed: failures.length, failures };
}
