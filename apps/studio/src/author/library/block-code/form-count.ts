/** The last node of a *For each*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { fill } from './fill.ts';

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
  all: readonly unknown[],
  ends: readonly unknown[],
) {
  const [items, results, failures]: [unknown[], unknown[], unknown[]] = [[], [], []];
  for (const [at, item] of all.entries()) {
    const end: { error?: unknown; result?: unknown; isSkipped?: true } = Object(ends[at]);
    if (mayFail && end.error !== undefined) failures.push({ item, error: end.error });
    else if (!isRow || end.isSkipped !== true) {
      items.push(item);
      results.push((isRow ? end.result : ends[at]) ?? null);
    }
  }
  return { items, results, count: items.length, failed: failures.length, failures };
}
