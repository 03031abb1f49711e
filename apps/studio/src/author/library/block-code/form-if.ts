/** The block *If*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { holdAll } from './conditions.ts';

export async function playIf(form: FormOf<'if'>, scope: Scope): Promise<{ ok: boolean }> {
  return { ok: await holdAll(form, scope) };
}
