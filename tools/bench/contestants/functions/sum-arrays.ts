/** Adds every byte. Stormglass gets this function as text, so it must use nothing outside itself. */
export function sumArrays(arrays: readonly Uint8Array[]): number {
  let total = 0;
  for (const bytes of arrays) {
    // The sum of 8 MB fits into 32 bits, so the inner loop needs no floating point.
    let sum = 0;
    for (let at = 0; at < bytes.length; at += 1) sum += bytes[at] ?? 0;
    total += sum;
  }
  return total;
}
