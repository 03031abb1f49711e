/**
 * A chunk of a streamed response as a replay compares it. Timing decides which parts travel in one chunk, so
 * the concatenated texts of a stream must not depend on where it was cut.
 */
import { escapedBytesOf } from '@stormglass/core';
import type { SentChunk } from '../../protocol/values/outbound.ts';

export function textOfChunk(chunk: SentChunk): string {
  if (chunk.kind === 'event') return `${[chunk.value, ...(chunk.more ?? [])].join('\n')}\n`;
  const head = chunk.response === undefined ? '' : `${chunk.response}\n`;
  const parts = chunk.kind === 'bytes' ? [chunk.base64, ...(chunk.more ?? [])] : [];
  return head + parts.map(escapedBytesOf).join('');
}
