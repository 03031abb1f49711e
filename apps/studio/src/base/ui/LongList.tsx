/** The rows of a list that may have thousands: the first appear immediately, the others in the background. */
import { type ReactNode, useDeferredValue } from 'react';

const FIRST_ROWS = 50;

export function LongList<Item>({
  items,
  children: rowOf,
}: {
  readonly items: readonly Item[];
  readonly children: (item: Item) => ReactNode;
}) {
  const count = Math.max(FIRST_ROWS, useDeferredValue(items.length, 0));
  return <>{items.slice(0, count).map((item) => rowOf(item))}</>;
}
