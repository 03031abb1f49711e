/** The block *Delete a key*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fillKey } from '../../code/in-key.ts';

// The key is removed when the run commits. It need not exist.
export async function playDelete(form: FormOf<'delete'>, scope: Scope): Promise<void> {
  await scope.cloud.delete(await fillKey(form.key, scope));
}
