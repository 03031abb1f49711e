/** Reads a field for a plain value, in which `$ref` has no meaning. An empty field has no value. Pure. */
import { readTyped } from '../../../base/run/form/invocation-form.ts';

export function typedValue(text: string): { readonly value?: unknown; readonly error?: string } {
  const typed = readTyped(text);
  if (typed.kind === 'empty') return {};
  if (typed.kind === 'refused') return { error: typed.reason };
  return { value: typed.kind === 'reference' ? { $ref: typed.key } : typed.value };
}

/** Throws an error that begins with `subject` if the text is refused. */
export function requireValue(subject: string, text: string): unknown {
  const { value, error } = typedValue(text);
  if (error !== undefined) throw new Error(`${subject}: ${error}`);
  return value;
}
