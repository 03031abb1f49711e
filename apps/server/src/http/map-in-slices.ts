/** The longest time between two yields to the event loop. */
const SLICE_MS = 5;

/** Maps a list, yielding to the event loop regularly so that other requests are served. */
export async function mapInSlices<From, To>(
  items: readonly From[],
  map: (item: From, index: number) => To,
): Promise<readonly To[]> {
  const mapped: To[] = [];
  let untilMs = performance.now() + SLICE_MS;
  for (const [index, item] of items.entries()) {
    mapped.push(map(item, index));
    if (performance.now() < untilMs) continue;
    await new Promise((resolve) => setImmediate(resolve));
    untilMs = performance.now() + SLICE_MS;
  }
  return mapped;
}
