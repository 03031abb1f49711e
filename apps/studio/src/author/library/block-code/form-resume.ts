/** The block *Resume a run*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { fill, fillNeeded } from './fill.ts';
import { inKey } from './in-key.ts';

// The other run gets the answer when this one commits.
export async function playResume(form: FormOf<'resume'>, scope: Scope): Promise<void> {
  const name = await fillNeeded(form.name, scope, inKey);
  await scope.cloud.resume({ dag: form.dag, name }, form.wait, await fill(form.answer, scope));
}
