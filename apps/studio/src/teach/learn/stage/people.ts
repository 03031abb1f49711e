/** The people of a story, and the words for what they did. Pure. */
import type { PlayedStory } from '@stormglass/lessons';
import type { Cell } from './rows.ts';
import { isReadLine } from './script.ts';

export const peopleIn = ({ runs }: PlayedStory): string[] => [
  ...new Set(runs.map(({ person }) => person)),
];

/** The words of an event on its track, such as `gets baby`. */
export function annotationText(
  { lines }: PlayedStory,
  { event, value, lineIndex, mark }: Cell,
): string {
  if (event?.kind === 'flush') return 'flushes';
  if (event !== undefined && event.kind !== 'read' && event.kind !== 'write') return value;
  const verb = isReadLine(lines[lineIndex] ?? '') ? 'gets' : mark === 'merge' ? 'adds' : 'puts';
  return value === '' ? '…' : `${verb} ${value}`;
}
