import type { ControlPorts } from '../ports/ports.ts';

/** Maps a list, yielding to the event loop regularly so that other requests are served. */
export async function mapInSlices<From, To>(
  turns: ControlPorts['turns'],
  items: readonly From[],
  map: (item: From, index: number) => To,
): Promise<readonly To[]> {
  const mapped: To[] = [];
  for (const [index, item] of items.entries()) {
    mapped.push(map(item, index));
    if (turns.isSliceOver()) await turns.nextTurn();
  }
  return mapped;
}
