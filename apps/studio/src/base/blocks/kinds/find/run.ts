/** The block *Find keys*. */
import type { FormOf } from '../../../document/forms.ts';
import type { FoundRow, Scope } from '../../code/scope.ts';
import { fillKey } from '../../code/in-key.ts';
import { failUnlessStopping } from '../../code/limit.ts';

// The keys that begin with the prefix, in the order of their names, with their values.
export async function playFind(form: FormOf<'find'>, scope: Scope) {
  const prefix = await fillKey(form.prefix, scope);
  const { atMost } = form.limit;
  const rows: FoundRow[] = [];
  let next = {};
  // One row beyond the limit shows that there are more. A page also ends at 8 MB.
  while (rows.length <= atMost) {
    const limit = Math.min(1_000, atMost + 1 - rows.length);
    const page = await scope.cloud.query({ prefix, limit, ...next });
    for (const { key, value } of page.rows) rows.push({ key, value });
    if (page.cursor === undefined) break;
    next = { cursor: page.cursor };
  }
  const hasMore = rows.length > atMost;
  if (hasMore) failUnlessStopping(form.limit, 'keys');
  return { rows: rows.slice(0, atMost), hasMore };
}
