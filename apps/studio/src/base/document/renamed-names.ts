/** Old name → new name, wherever a name that is gone has a new one at its position. */
export function renamedNames(
  before: readonly string[],
  after: readonly string[],
): ReadonlyMap<string, string> {
  const [earlier, later] = [new Set(before), new Set(after)];
  return new Map(
    before.flatMap((from, index) => {
      const to = after[index];
      return to === undefined || later.has(from) || earlier.has(to) ? [] : [[from, to] as const];
    }),
  );
}
