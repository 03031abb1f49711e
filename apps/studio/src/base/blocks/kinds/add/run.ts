/** The block *Add to a number*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { blamed, fillNeeded, valueError } from '../../code/fill.ts';
import { added, numberOf, shortText } from '../../code/read-as.ts';

// It puts nothing. A Put after it keeps the sum.
export async function playAdd(form: FormOf<'add'>, scope: Scope): Promise<number> {
  let sum = 0;
  for (const slot of [form.number, form.amount]) {
    const value = await fillNeeded(slot, scope);
    const number = numberOf(value);
    if (number === undefined)
      throw blamed(
        valueError(slot, value, `is ${shortText(value)}, which is no number`),
        slot,
        scope,
      );
    sum = added(sum, number);
  }
  return sum;
}
