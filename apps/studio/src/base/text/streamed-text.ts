/** The size of a streamed response, which the history keeps in place of its result. Pure. */
import { bytesText } from './format-amount.ts';

/** @param result as JSON. Any result but `{"streamedBytes"}` gives `undefined` */
export function streamedText(result: string | undefined): string | undefined {
  const bytes = /^\{"streamedBytes":(\d+)\}$/u.exec(result ?? '')?.[1];
  return bytes === undefined ? undefined : `${bytesText(Number(bytes))} to its caller`;
}
