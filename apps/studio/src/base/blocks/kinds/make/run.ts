/** The block *Make a value*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { fill } from '../../code/fill.ts';

export function playMake(form: FormOf<'make'>, scope: Scope): Promise<unknown> {
  return fill(form.value, scope);
}
