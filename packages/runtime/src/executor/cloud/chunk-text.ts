/**
 * A chunk of a streamed response as a replay compares it. Timing decides which parts travel in one chunk, so
 * the concatenated texts of a stream must not depend on where it was cut.
 */
import type { SentChunk } from '../../protocol/values/outbound.ts';

/** Escapes each byte by itself, as a URL does, since a chunk may end inside a character. */
const textOfBytes = (base64: string): string =>
  atob(base64).replaceAll(
    /[^\n -$&-~]/gu,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );

export function textOfChunk(chunk: SentChunk): string {
  if (chunk.kind === 'event') return `${[chunk.value, ...(chunk.more ?? [])].join('\n')}\n`;
  const head = chunk.response === undefined ? '' : `${chunk.response}\n`;
  const parts = chunk.kind === 'bytes' ? [chunk.base64, ...(chunk.more ?? [])] : [];
  return head + parts.map(textOfBytes).join('');
}
