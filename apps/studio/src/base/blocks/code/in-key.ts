/** How a field is inserted into a key, or into the name of a run. */
import type { FormValue } from '../../document/form-values.ts';
import { fieldError } from './field-error.ts';
import { blamed, fill, fillNeeded, valueError } from './fill.ts';
import type { Scope } from './scope.ts';

const KEY_LENGTH_MAX = 1024;

// All runs without the field's text would share one key.
export function inKey(text: string, name: string): string {
  if (text === '') throw fieldError(name, 'is empty');
  return text;
}

// If the whole is too long or is no valid text, the error names the field that is to blame.
export async function fillKey(value: FormValue, scope: Scope, lengthMax = KEY_LENGTH_MAX) {
  const key = await fillNeeded(value, scope, inKey);
  if (typeof key !== 'string' || (key.length <= lengthMax && key.isWellFormed())) return key;
  const { $text: parts = [value] }: { $text?: readonly FormValue[] } = Object(value);
  const fields: { chip: FormValue; text: string }[] = [];
  for (const chip of parts.filter((part) => typeof part === 'object'))
    fields.push({ chip, text: String(await fill(chip, scope, inKey)) });
  const broken = fields.find(({ text }) => !text.isWellFormed());
  const culprit = broken ?? fields.toSorted((a, b) => b.text.length - a.text.length)[0];
  if (culprit === undefined) return key;
  const fault = broken
    ? 'has half of a character'
    : `is too long: with it the name has ${key.length} characters, and at most ${lengthMax} are allowed`;
  throw blamed(valueError(culprit.chip, culprit.text, fault), culprit.chip, scope);
}
