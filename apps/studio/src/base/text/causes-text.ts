/** Formats a thrown error's message, and its `code`, `cause` and `errors`, one per line. Pure. */
import type { ThrownError } from '@stormglass/core';
import stripAnsi from 'strip-ansi';

type Thrown = Omit<ThrownError, 'stack'>;

function nestedLines(label: string, error: Thrown): readonly string[] {
  const file = error.file === undefined ? '' : `${error.file}, `;
  const place = error.line === undefined ? '' : ` (${file}line\u00A0${error.line})`;
  return [
    `${label} ${error.name}: ${error.message}${place}`,
    ...linesOf(error).map((line) => `  ${line}`),
  ];
}

const linesOf = ({ code, errors = [], cause }: Thrown): readonly string[] => [
  ...(code === undefined ? [] : [`Code ${code}`]),
  ...errors.flatMap((error, index) => nestedLines(`${index + 1}.`, error)),
  ...(cause === undefined ? [] : nestedLines('Caused by', cause)),
];

/** An error where there is no room for its name. Python's `KeyError` has only the key as its message. */
export const messageText = ({ name, message }: Pick<Thrown, 'name' | 'message'>): string =>
  stripAnsi(name === 'KeyError' ? `${name}: ${message}` : message);

/** `undefined` if the error has none of these fields. */
export function causesText(error: Thrown | undefined): string | undefined {
  const lines = error === undefined ? [] : linesOf(error);
  return lines.length === 0 ? undefined : stripAnsi(lines.join('\n'));
}
