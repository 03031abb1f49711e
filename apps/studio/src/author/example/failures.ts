/** Whether the failure of a card fails the example's run. Pure. */
import type { Preview } from '../../base/blocks/preview.ts';

/**
 * As in a run, a line from Failed is not enough: the card behind it must run, and may need other lines too.
 * `undefined` if the card does not fail.
 */
export function handlingOf(
  { cards }: Preview,
  id: string,
): 'handled' | 'unhandled' | 'unknown' | undefined {
  const { error, handlers = [] } = cards.get(id) ?? {};
  if (error === undefined) return undefined;
  if (error.mayShowAtCommit === true) return 'unhandled';
  const ways = new Set(handlers.map((handler) => cards.get(handler)?.way));
  if (ways.has('runs')) return 'handled';
  return ways.has('maybe') ? 'unknown' : 'unhandled';
}
