/** The first node of a *For each*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { holdAll } from '../../code/conditions.ts';
import { blamed, fillNeeded, valueError } from '../../code/fill.ts';
import { shortText } from '../../code/read-as.ts';

// The items that pass the filter. If the others are to go on, one that it cannot test has failed.
export async function playEach(form: FormOf<'each'>, scope: Scope) {
  const [items, failures]: [unknown[], unknown[]] = [[], []];
  for (const item of await listOf(form, scope)) {
    try {
      if (await holdAll(form, { ...scope, item })) items.push(item);
    } catch (error) {
      const { message, cause }: { message?: string; cause?: unknown } = Object(error);
      // A cause with a code is a fault of the request, and not of this item.
      if (form.mayFail !== true || 'code' in Object(cause)) throw error;
      console.warn(`The filter cannot test an item, which has thus failed. ${message}`);
      failures.push({ item, error: { message } });
    }
  }
  return { items, failures };
}

export async function listOf(form: FormOf<'each'>, scope: Scope): Promise<unknown[]> {
  const list = await fillNeeded(form.list, scope);
  if (Array.isArray(list)) return list;
  const error = valueError(form.list, list, `is ${shortText(list)}, which is no list`);
  throw blamed(error, form.list, scope);
}
