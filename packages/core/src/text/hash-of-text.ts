/**
 * A fast, non-cryptographic hash. Stored tags contain its values, so it must never change.
 */

/** Two multiplicative hashes side by side, 48 bits together. */
export function hashOfText(text: string): number {
  let [high, low] = [0x81_1c_9d_c5, text.length];
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    high = Math.imul(high ^ unit, 0x01_00_01_93);
    low = Math.imul(low ^ (low >>> 15) ^ unit, 0x5b_d1_e9_95);
  }
  return (high >>> 16) * 2 ** 32 + (low >>> 0);
}
