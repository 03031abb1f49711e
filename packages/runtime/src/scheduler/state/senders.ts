/** The calls of a run that have sent unsafe requests, by path, each with the last attempt in which it did. */
export type Senders = Map<string, number>;

export function withSender(before: Senders | undefined, path: string, attempt: number): Senders {
  const senders = before ?? new Map<string, number>();
  if (senders.get(path) !== attempt) senders.delete(path);
  return senders.set(path, attempt);
}

/**
 * The order in which a sequential attempt begins. Later attempts come first, since the keys may have changed
 * after an earlier one. The calls of one attempt keep the order in which they have sent.
 */
export const sendersInOrder = (senders: Senders): string[] =>
  [...senders].toSorted(([, a], [, b]) => b - a).map(([path]) => path);
