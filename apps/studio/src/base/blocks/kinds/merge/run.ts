/** The blocks *Count*, *Add to a set* and *Keep the largest*. */
import type { FormOf } from '../../../document/forms.ts';
import type { FormValue } from '../../../document/form-values.ts';
import type { Lattice, Scope } from '../../code/scope.ts';
import { blamed, fillNeeded, valueError } from '../../code/fill.ts';
import { fillKey } from '../../code/in-key.ts';
import { numberOf, shortText } from '../../code/read-as.ts';

// The store joins the contributions of all runs, so none is lost. The result is this run's view.
export async function playMerge(form: FormOf<'merge'>, scope: Scope): Promise<unknown> {
  const { cloud } = scope;
  const key = await fillKey(form.key, scope);
  const contribution = await contributionOf(form, scope);
  // With the key in the cache, a key of another kind fails this block, and not the run's commit.
  await cloud.get(key);
  await cloud.merge(key, contribution);
  return cloud.get(key);
}

async function contributionOf(form: FormOf<'merge'>, scope: Scope): Promise<Lattice> {
  const { lattice } = scope.cloud;
  if (form.lattice === 'set') return lattice.set([await fillNeeded(form.item, scope)]);
  return form.lattice === 'counter'
    ? lattice.counter(await fillNumber(form.amount, scope))
    : lattice.max(await fillNumber(form.number, scope));
}

async function fillNumber(slot: FormValue, scope: Scope): Promise<number> {
  const value = await fillNeeded(slot, scope);
  const number = numberOf(value);
  if (number !== undefined) return number;
  throw blamed(valueError(slot, value, `is ${shortText(value)}, which is no number`), slot, scope);
}
