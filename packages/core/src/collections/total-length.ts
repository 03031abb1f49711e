/**
 * The sum of the lengths of strings, buffers or arrays.
 */
export function totalLength(items: Iterable<{ readonly length: number }>): number {
  let total = 0;
  for (const { length } of items) total += length;
  return total;
}
