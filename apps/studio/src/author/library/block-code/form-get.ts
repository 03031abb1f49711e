/** The block *Get a key*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { fillNeeded } from './fill.ts';
import { inKey } from './in-key.ts';

// A new key reads as undefined.
export async function playGet(form: FormOf<'get'>, scope: Scope): Promise<unknown> {
  return scope.cloud.get(await fillNeeded(form.key, scope, inKey));
}
