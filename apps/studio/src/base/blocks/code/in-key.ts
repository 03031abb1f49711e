/** How a field is inserted into a key. */
import { fieldError } from './field-error.ts';

// All runs without the field's text would share one key.
export function inKey(text: string, name: string): string {
  if (text === '') throw fieldError(name, 'is empty');
  return text;
}
