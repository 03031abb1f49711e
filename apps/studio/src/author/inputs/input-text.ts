/** The texts of an editor for inputs: how a value is laid out, and what is wrong with a text. Pure. */
import { parseJsonText } from '@stormglass/core';
import { readTyped, typedText } from '../../base/run/form/invocation-form.ts';

/** A list or object of at most so many characters stays on one line. */
const ONE_LINE_MAX = 20;

function layOut(value: unknown, indent: string): string {
  const line = JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return line;
  const isList = Array.isArray(value);
  const inner = `${indent}  `;
  const members = Object.entries(value).map(
    ([name, member]) => (isList ? '' : `${JSON.stringify(name)}: `) + layOut(member, inner),
  );
  const [open, close] = isList ? '[]' : '{}';
  return line.length <= ONE_LINE_MAX
    ? `${open}${members.join(', ')}${close}`
    : `${open}\n${inner}${members.join(`,\n${inner}`)}\n${indent}${close}`;
}

export const editorText = (value: unknown): string => layOut(value, '');

/** Lays out a field's JSON; any other text stays as it is. */
export function spreadText(text: string): string {
  const parsed = parseJsonText(text);
  return parsed.ok ? editorText(parsed.value) : text;
}

/** The same value on one line, for an input. Text that is not JSON is kept, in quotes if it has lines. */
export function lineText(text: string): string {
  const typed = readTyped(text);
  if (typed.kind === 'reference') return JSON.stringify({ $ref: typed.key });
  if (typed.kind !== 'json' && typed.kind !== 'text') return text.trim().replaceAll('\n', ' ');
  const line = typedText(typed.value);
  return /[\n\r]/u.test(line) ? JSON.stringify(line) : line;
}

/** The reason why a text cannot be sent. One that begins like JSON is never sent as plain text. */
export function inputError(text: string): string | undefined {
  const parsed = parseJsonText(text.trim());
  if (parsed.ok || (parsed.cause === 'syntax' && !/^\s*["[{]/u.test(text))) return undefined;
  return `It ${parsed.reason}`;
}
