/** The block *Put a key*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fillNeeded } from '../../code/fill.ts';
import { fillKey } from '../../code/in-key.ts';

// The store gets it when the run commits.
export async function playPut(form: FormOf<'put'>, scope: Scope): Promise<unknown> {
  const key = await fillKey(form.key, scope);
  const value = await fillNeeded(form.value, scope);
  const options = form.ttlMs === undefined ? {} : { ttlMs: form.ttlMs };
  if (form.onlyIfNew) return { isNew: await scope.cloud.putIfAbsent(key, value, options) };
  await scope.cloud.put(key, value, options);
  return value;
}
