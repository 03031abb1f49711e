/** The people of a story, and the words for what they did. Pure. */
import type { PlayedStory } from '@stormglass/lessons';
import type { Cell } from './rows.ts';
import { isReadLine } from './script.ts';

export const peopleIn = ({ runs }: PlayedStory): string[] => [
  ...new Set(runs.map(({ person }) => person)),
];

/** `gets baby`, and `got baby` once it is past. */
export function annotationText(
  { lines }: PlayedStory,
  { event, value, lineIndex, mark }: Cell,
  isPast = false,
): string {
  if (event?.kind === 'flush') return isPast ? 'flushed' : 'flushes';
  if (event !== undefined && event.kind !== 'read' && event.kind !== 'write') return value;
  const verbs = isReadLine(lines[lineIndex] ?? '')
    ? ['gets', 'got']
    : mark === 'merge'
      ? ['adds', 'added']
      : ['puts', 'put'];
  return value === '' ? '…' : `${verbs[Number(isPast)]} ${value}`;
}
