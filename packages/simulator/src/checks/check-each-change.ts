/**
 * The promise of a key trigger with `on`: each change has exactly one run, which is told its cause and both
 * values (docs/guides/triggers.md#each-change). Every touch writes a value of its own, so the changes of a
 * key must form one chain from its absence to its present value.
 */
import type { SeenChange, TouchStep } from '../schedule/note-steps.ts';

interface Outcome {
  readonly name: string;
  readonly touches: readonly TouchStep[];
  /** The key's value now. */
  readonly value: number | null;
  readonly runs: number;
  readonly seen: readonly SeenChange[];
  /** The value that the update to this one has read. Its expiry may precede the update's commit. */
  readonly replacedBy: (version: number | null) => number | undefined;
}

export function* wrongChanges(outcome: Outcome): Iterable<string> {
  const { name, touches, value, runs, seen, replacedBy } = outcome;
  if (runs !== seen.length) yield `${name} has had ${runs} runs for ${seen.length} changes`;
  // How often each value was reached, less how often it was left.
  const balance = new Map<number | null, number>([[null, 1]]);
  const add = (content: number | null, amount: number) =>
    balance.set(content, (balance.get(content) ?? 0) + amount);
  add(value, -1);
  const written = (manner: TouchStep['how']) =>
    new Set(touches.flatMap(({ version, how }) => (how === manner ? [version] : [])));
  const [expiring, updated] = [written('expiry'), written('update')];
  // An update keeps the expiry of the value that it replaces.
  for (const replaced of expiring)
    for (const version of updated) if (replacedBy(version) === replaced) expiring.add(version);
  for (const [cause, before, after] of seen) {
    add(before, -1);
    add(after, 1);
    const isDeleted = touches.some(({ version }) => version === null);
    const fits =
      cause === 'expiry'
        ? expiring.has(before)
        : cause === 'delete'
          ? isDeleted && after === null
          : after !== null;
    if (!fits) yield `${name} has not gone from ${before} to ${after} by a ${cause}`;
  }
  for (const [content, amount] of balance)
    if (amount !== 0)
      yield `${name} is ${value}, but its runs were notified of ${Math.abs(amount)} ${amount > 0 ? 'more changes to' : 'more changes from'} ${content} than fit`;
  // A whole round, told twice or never, would leave the balance as it is.
  const made = seen.filter(
    ([cause, before, after]) => cause === 'write' && before === null && after !== null,
  );
  if (new Set(made.map(([, , after]) => after)).size < made.length)
    yield `${name} has had two runs for one write`;
}
