// What all members agree on beforehand. The seed decides who tells whom in each round.
export default function planGossip(rounds, members, seed = 20) {
  for (const [name, number, least] of [
    ['members', members, 2],
    ['rounds', rounds, 0],
    ['seed', seed, 0],
  ]) {
    if (!Number.isInteger(number) || number < least)
      throw new Error(`${name} must be a whole number from ${least}.`);
  }
  return { members, rounds, seed };
}
