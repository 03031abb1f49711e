/** The block *Add to a number*. */
import type { FormOf } from '../../../document/forms.ts';
import type { Scope } from '../../code/scope.ts';
import { blamed, fillNeeded, valueError } from '../../code/fill.ts';
import { numberOf, shortText } from '../../code/read-as.ts';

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

// As people add amounts: 59.99 and -50 give 9.99, and not 9.990000000000002.
function added(one: number, other: number): number {
  const places = [one, other].map((number) => {
    const [digits = '', exponent = '0'] = String(number).split('e');
    return (digits.split('.')[1] ?? '').length - Number(exponent);
  });
  return Math.max(...places) > 100
    ? one + other
    : Number((one + other).toFixed(Math.max(0, ...places)));
}
