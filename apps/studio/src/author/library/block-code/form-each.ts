/** The first node of a *For each*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { holdAll } from './conditions.ts';
import { blamed, fillNeeded, valueError } from './fill.ts';
import { shortText } from './read-as.ts';

// The items that pass the filter.
export async function playEach(form: FormOf<'each'>, scope: Scope): Promise<unknown[]> {
  const items = [];
  for (const item of await listOf(form, scope))
    if (await holdAll(form, { ...scope, item })) items.push(item);
  return items;
}

export async function listOf(form: FormOf<'each'>, scope: Scope): Promise<unknown[]> {
  const list = await fillNeeded(form.list, scope);
  if (Array.isArray(list)) return list;
  const error = valueError(form.list, list, `is ${shortText(list)}, which is no list`);
  throw blamed(error, form.list, scope);
}
