/** Reads a field for a plain value, in which `$ref` has no meaning. An empty field has no value. Pure. */
import { readTyped } from '../../run/form/invocation-form.ts';

export function typedValue(text: string): { readonly value?: unknown; readonly error?: string } {
  const typed = readTyped(text);
  if (typed.kind === 'empty') return {};
  if (typed.kind === 'refused') return { error: typed.reason };
  return { value: typed.kind === 'reference' ? { $ref: typed.key } : typed.value };
}
