const NAME_LENGTH_MAX = 64;

/** The first of `name`, `name-2`, `name-3` and so on that is not taken. */
export function freeName(wanted: string, isTaken: (name: string) => boolean): string {
  let name = wanted;
  for (let number = 2; isTaken(name); number += 1) {
    const suffix = `-${number}`;
    name = wanted.slice(0, NAME_LENGTH_MAX - suffix.length) + suffix;
  }
  return name;
}
