/** The block *Make a value*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { fill } from './fill.ts';

export function playMake(form: FormOf<'make'>, scope: Scope): Promise<unknown> {
  return fill(form.value, scope);
}
