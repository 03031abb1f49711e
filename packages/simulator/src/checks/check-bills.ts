/**
 * The promise of a list's keys (docs/reference/effects.md#lists): within a family, a key goes to one item,
 * and an item has one key. An item continues only from its own checkpoint.
 */
import type { SimHistory } from '../history/history.ts';
import { mixUpKeyOf } from '../schedule/bill-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

export function checkBills(
  history: SimHistory,
  { clients }: Pick<Scenario, 'clients'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const steps = clients.flat().filter((step) => step.do === 'bill');
  const effects = history.find((entry) => entry.kind === 'effects');
  return steps.flatMap(({ name, hasEachKey, isGiven = false, runs }) => {
    const bills = history
      .filter((entry) => entry.kind === 'bill')
      .filter((bill) => bill.name === name);
    const ends = history
      .filter((entry) => entry.kind === 'billed')
      .filter((end) => end.name === name);
    const wrong: string[] = [];
    for (const [key, sent] of Map.groupBy(bills, ({ idempotencyKey }) => idempotencyKey))
      if (new Set(sent.map(({ customer }) => customer)).size > 1)
        wrong.push(`has sent the key ${key} for several customers`);
    for (const [customer, sent] of Map.groupBy(bills, (bill) => bill.customer))
      if (new Set(sent.map(({ idempotencyKey }) => idempotencyKey)).size > 1)
        wrong.push(`has sent ${customer} with several keys`);
    const isRefused = ends.some(({ outcome }) => outcome === 'retry-does-not-fit');
    const lists = runs.slice(0, ends.length).flatMap((run) => run.lists.map((list) => list.join()));
    const onlyGrow = lists.every((list) => list.startsWith(lists[0] ?? ''));
    if (isRefused && (hasEachKey || onlyGrow))
      wrong.push('has failed with retry-does-not-fit, though all its keys fit');
    const isRefusedAtOnce = history.some(
      (entry) =>
        entry.kind === 'requested' && entry.name === name && entry.outcome === 'retry-does-not-fit',
    );
    const given = runs.map(({ lists: [list] }) => list.join());
    if (
      isRefusedAtOnce &&
      (!isGiven || given.every((list, at) => list.startsWith(given[at - 1] ?? '')))
    )
      wrong.push('was refused a retry that moves no item of its arguments');
    const mixUp = effects?.values.get(mixUpKeyOf(name));
    if (mixUp !== undefined)
      wrong.push(`has continued from the checkpoint of another item: ${mixUp}`);
    meet('a retry that moves the items of its checkpoint starts no run', isRefusedAtOnce);
    const pathsOf = Map.groupBy(bills, ({ customer }) => customer)
      .values()
      .map((sent) => new Set(sent.map(({ path }) => path)));
    meet(
      'an item keeps its key at another place or node',
      pathsOf.some(({ size }) => size > 1),
    );
    meet('a list whose items have moved sends nothing', isRefused);
    return wrong.map((what) => ({ kind: 'list-keys', sentence: `${name} ${what}` }));
  });
}
