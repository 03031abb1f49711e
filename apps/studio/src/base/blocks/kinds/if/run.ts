/** The block *If*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { holdAll } from '../../code/conditions.ts';

export async function playIf(form: FormOf<'if'>, scope: Scope): Promise<{ ok: boolean }> {
  return { ok: await holdAll(form, scope) };
}
