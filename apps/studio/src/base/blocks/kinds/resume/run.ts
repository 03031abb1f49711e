/** The block *Resume a run*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill } from '../../code/fill.ts';
import { fillKey } from '../../code/in-key.ts';

// The other run gets the answer when this one commits.
export async function playResume(form: FormOf<'resume'>, scope: Scope): Promise<void> {
  const name = await fillKey(form.name, scope, 200);
  await scope.cloud.resume({ dag: form.dag, name }, form.wait, await fill(form.answer, scope));
}
