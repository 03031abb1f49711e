/**
 * Delta debugging (Zeller and Hildebrandt's ddmin): removes ever smaller chunks of a list while a
 * failure persists, until no single item can be removed.
 */

/**
 * @param without tests whether the failure persists without these items; if so, it must leave them out
 * of later tests too
 * @returns the items that are still needed
 */
export async function leaveOut<Item>(
  items: readonly Item[],
  without: (leaving: readonly Item[]) => Promise<boolean>,
): Promise<readonly Item[]> {
  let needed = items;
  let size = needed.length;
  while (size >= 1) {
    const before = needed.length;
    for (let end = needed.length; end > 0; end -= size) {
      const leaving = needed.slice(Math.max(0, end - size), end);
      if (await without(leaving)) needed = needed.filter((item) => !leaving.includes(item));
    }
    // One removal can enable another, so single items are retried until none can go.
    if (size > 1) size = Math.ceil(size / 2);
    else if (needed.length === before) break;
  }
  return needed;
}
