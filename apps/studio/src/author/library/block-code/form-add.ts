/** The block *Add to a number*. */
import type { FormOf } from '../../../base/document/forms.ts';
import type { Scope } from './scope.ts';
import { fillNeeded, valueError } from './fill.ts';
import { numberOf, shortText } from './read-as.ts';

// It puts nothing. A Put after it keeps the sum.
export async function playAdd(form: FormOf<'add'>, scope: Scope): Promise<number> {
  let sum = 0;
  for (const slot of [form.number, form.amount]) {
    const value = await fillNeeded(slot, scope);
    const number = numberOf(value);
    if (number === undefined)
      throw valueError(slot, value, `is ${shortText(value)}, which is no number`);
    sum += number;
  }
  return sum;
}
