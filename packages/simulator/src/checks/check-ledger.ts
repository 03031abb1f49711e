/**
 * Holds the store against the ledger of the service that counts. Orders draw their tickets by validated
 * writes, so these rules hold at every level.
 */
import { type Key, parseCallAddress } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { InvokeStep, Scenario } from '../schedule/scenario.ts';
import { isOrder, stepOfTry } from '../schedule/tries.ts';
import { type OrderedTicket, ticketsOf } from '../workload/with-orders.ts';
import { possibleSums } from './outcomes.ts';
import { invocationsOf } from './recorded-invocations.ts';
import type { Violation } from './violation.ts';

/** A ticket of an attempt that has committed, or may have. */
interface Drawn {
  readonly order: string;
  readonly key: Key;
  /** `undefined` if the call has written none. */
  readonly ticket: string | undefined;
  readonly isCommitted: boolean;
  readonly isPaid: boolean;
}

type Ordered = ReadonlyMap<string, readonly OrderedTicket[]>;

export function checkLedger(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const ordered: Ordered = new Map(
    scenario.clients.flat().flatMap((step) => {
      if (step.do !== 'invoke' || !isOrder(step.invocation)) return [];
      const dag = scenario.dags.find(({ name }) => name === step.dag);
      return dag === undefined ? [] : [[step.invocation, ticketsOf(dag)] as const];
    }),
  );
  if (ordered.size === 0) return [];
  const drawn = drawnIn(history, scenario, ordered);
  const violations: Violation[] = [];
  for (const { order, key, ticket, isCommitted, isPaid } of drawn) {
    const sentence = `${order} has committed ticket ${ticket} of ${key} without its payment`;
    if (isCommitted && !isPaid) violations.push({ kind: 'unpaid', key, sentence });
  }
  const keys = new Set([...ordered.values()].flat().map(({ key }) => key));
  for (const entry of history) {
    if (entry.kind !== 'final' || !keys.has(entry.key)) continue;
    const { key } = entry;
    const count = Number(entry.value ?? 0);
    const countOf = ({ invocation }: InvokeStep): number =>
      ordered.get(invocation)?.filter((one) => one.key === key).length ?? 0;
    const sums = possibleSums(history, scenario, countOf);
    const paid = new Set(drawn.flatMap((one) => (one.key === key && one.isPaid ? one.ticket : [])));
    const unpaid = Array.from({ length: count }, (_, at) => `${at + 1}`).filter(
      (one) => !paid.has(one),
    );
    const broken = (sentence: string): void =>
      void violations.push({ kind: 'ledger', key, sentence });
    if (!sums.has(count))
      broken(`Orders have drawn ${[...sums].join(' or ')} of ${key}, and the store has ${count}`);
    else if (unpaid.length > 0)
      broken(`The store has ${count} of ${key}, and nobody has paid for ${unpaid.join(', ')}`);
  }
  return violations;
}

/** A ticket is paid if its attempt has received the response to a payment of that call, for that ticket. */
function drawnIn(history: SimHistory, scenario: Scenario, ordered: Ordered): readonly Drawn[] {
  const payments = new Map(
    history.flatMap((entry) =>
      entry.kind === 'payment' ? [[entry.response, entry] as const] : [],
    ),
  );
  /** Both by `invocation.attempt path`. */
  const [written, responses] = [new Map<string, string>(), new Map<string, string>()];
  for (const entry of history) {
    if (entry.kind === 'write-result' && entry.write.type === 'put')
      written.set(`${entry.invocation}.${entry.attempt} ${entry.node}`, entry.write.value);
    if (entry.kind !== 'fetched') continue;
    const site = parseCallAddress(entry.call);
    if (site) responses.set(`${site.invocation}.${site.attempt} ${site.node}`, entry.body);
  }
  return invocationsOf(history, scenario).flatMap(({ id, attempts }) => {
    const order = stepOfTry(id);
    const possible = attempts.filter(({ status }) => status !== 'abandoned');
    return possible.flatMap(({ number, status }) =>
      (ordered.get(order) ?? []).map(({ key, drawer, payer, isPaidFirst }): Drawn => {
        const ticket = written.get(`${id}.${number} ${drawer}`);
        const payment = payments.get(responses.get(`${id}.${number} ${payer}`) ?? '');
        const isOwn = payment?.path === payer && stepOfTry(payment.run) === order;
        const isPaid = isOwn && (isPaidFirst || payment.body === ticket);
        return { order, key, ticket, isCommitted: status === 'committed', isPaid };
      }),
    );
  });
}
