/** The block *Get a key*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fillKey } from '../../code/in-key.ts';

// A new key reads as undefined.
export async function playGet(form: FormOf<'get'>, scope: Scope): Promise<unknown> {
  return scope.cloud.get(await fillKey(form.key, scope));
}
