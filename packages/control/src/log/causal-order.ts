/**
 * Puts the events of several machines' batches into one causal order. The result depends only on the
 * arguments, so the live log and the history number the events alike, whenever each reads them.
 */
import type { LogEntry } from '@stormglass/contract';
import type { MachineId } from '@stormglass/core';
import { isEntry, type LogItem, type ReceivedMark } from '../protocol/log-items.ts';

export interface ReadBatch {
  readonly machine: MachineId;
  readonly incarnation: number;
  readonly items: readonly LogItem[];
}

interface Cursor {
  readonly items: readonly LogItem[];
  readonly sent: readonly Pick<ReceivedMark, 'incarnation' | 'mark'>[];
  nextItem: number;
  nextSent: number;
}

const cursorOf = (batches: readonly ReadBatch[]): Cursor => ({
  items: batches.flatMap(({ items }) => items),
  sent: batches.flatMap(({ incarnation, items }) =>
    items.flatMap((item) =>
      !isEntry(item) && item.type === 'sent' ? { incarnation, mark: item.mark } : [],
    ),
  ),
  nextItem: 0,
  nextSent: 0,
});

function isStillToCome({ incarnation, mark }: ReceivedMark, sender: Cursor | undefined): boolean {
  const next = sender?.sent[sender.nextSent];
  if (next === undefined) return false;
  return next.incarnation === incarnation ? next.mark <= mark : next.incarnation < incarnation;
}

/**
 * Keeps each machine's items in order. A machine's items pause at a received mark until the sender's items
 * have passed that mark. A mark that none of these batches sent is not waited for.
 */
export function inCausalOrder(batches: readonly ReadBatch[]): LogEntry[] {
  const byMachine = Map.groupBy(batches, ({ machine }) => machine);
  const cursors = new Map(Array.from(byMachine, ([machine, own]) => [machine, cursorOf(own)]));
  const entries: LogEntry[] = [];
  const advance = (cursor: Cursor): boolean => {
    const first = cursor.nextItem;
    for (let item; (item = cursor.items[cursor.nextItem]) !== undefined; cursor.nextItem += 1) {
      if (isEntry(item)) entries.push(item);
      else if (item.type === 'sent') cursor.nextSent += 1;
      else if (isStillToCome(item, cursors.get(item.machine))) break;
    }
    return cursor.nextItem > first;
  };
  for (;;) {
    const left = [...cursors.values()].filter(({ items, nextItem }) => nextItem < items.length);
    const [first] = left;
    if (first === undefined) return entries;
    // Valid marks cannot wait for each other in a cycle. If damaged marks do, skip one so that no event is
    // lost.
    if (!left.map(advance).includes(true)) first.nextItem += 1;
  }
}
