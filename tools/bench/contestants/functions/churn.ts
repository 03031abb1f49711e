/**
 * Computes for a counted number of steps, since a loop until a time would get cheaper on busy cores.
 * Stormglass gets this function as text, so it must use nothing outside itself.
 */
export function churn(seed: number, steps: number): number {
  let sum = seed;
  for (let n = 0; n < steps; n += 1) sum = (sum * 31 + n) % 1_000_003;
  return sum;
}
