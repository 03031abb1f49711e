/**
 * Draws lists that change between the attempts and the retries of a run, and has their functions.
 */
import { type ConsistencyLevel, must, parseCallAddress } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { BILL_FUNCTIONS, type BillRun, type BillStep, mixUpKeyOf } from '../schedule/bill-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { BILLS_URL, pay } from '../world/payments.ts';
import { callId, put, work } from '../world/script.ts';

export const billFunctions: readonly ScenarioFunction[] = [
  {
    name: BILL_FUNCTIONS.due,
    isOfServices: true,
    parameters: ['first', 'later'],
    *script(first, later) {
      const { attempt } = must(parseCallAddress(yield* callId()), 'A call has an address');
      const due = attempt === 1 ? first : later;
      return Array.isArray(due) ? due.map((id: unknown) => ({ id })) : [];
    },
  },
  {
    name: BILL_FUNCTIONS.bill,
    isOfServices: true,
    parameters: ['customer', 'name', 'workMs'],
    *script(customer, name, workMs) {
      yield* work(Number(workMs));
      yield* pay(customer, BILLS_URL + String(name));
      return customer;
    },
  },
  {
    name: BILL_FUNCTIONS.receipt,
    isOfServices: true,
    parameters: ['customer', 'name', 'payer', 'fails'],
    *script(customer, name, payer, fails) {
      if (fails === true) throw new Error('Planned.');
      if (JSON.stringify(payer) !== JSON.stringify(customer))
        yield* put(mixUpKeyOf(String(name)), { customer, payer });
    },
  },
  {
    name: BILL_FUNCTIONS.close,
    isOfServices: true,
    parameters: ['fails'],
    *script(fails) {
      yield* work(1);
      if (fails === true) throw new Error('Planned.');
    },
  },
];

/** No customer takes the very place of another, since without `eachKey` that is an item that has only changed. */
function changed(random: Random, list: readonly string[], newcomer: string): readonly string[] {
  return drawOne(random, [
    list,
    list,
    [newcomer, ...list],
    [...list, newcomer],
    list.slice(1),
    list.toReversed(),
  ]);
}

export function drawBills(random: Random, name: string, level: ConsistencyLevel): BillStep {
  const usual = ['ann', 'ben', 'cy'];
  const runs = Array.from({ length: drawOne(random, [2, 3]) }, (_, at): BillRun => ({
    lists: [at === 0 ? usual : changed(random, usual, 'abe'), changed(random, usual, 'abe')],
    isRenamed: at > 0 && drawChance(random, 0.3),
    cancelsAfterMs: drawChance(random, 0.2) ? drawOne(random, [10, 50, 200, 600]) : undefined,
  }));
  const hasEachKey = drawChance(random, 0.6);
  return {
    ...{ do: 'bill', name, level, runs },
    hasEachKey,
    isGiven: hasEachKey && drawChance(random.fork('given'), 0.5),
    concurrency: drawOne(random, [1, 2, 8]),
    workMs: drawOne(random, [1, 20, 150]),
  };
}
