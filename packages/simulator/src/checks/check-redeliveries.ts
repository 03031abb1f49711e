/**
 * The deliveries of one event and the retries of their runs commit once
 * (docs/internals/runs.md#redeliveries).
 */
import type { SimHistory } from '../history/history.ts';
import { orderKeyOf } from '../schedule/order-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

export function checkRedeliveries(
  history: SimHistory,
  { clients }: Pick<Scenario, 'clients'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const values = history.find((entry) => entry.kind === 'effects')?.values;
  if (values === undefined) return [];
  const requests = history.filter((entry) => entry.kind === 'requested');
  const steps = clients.flat().filter((step) => step.do === 'redelivery');
  return steps.flatMap(({ name }) => {
    const own = requests.filter((request) => request.name === name);
    const successes = own.filter(({ what }) => what === 'redelivery');
    const retries = own.filter(({ what }) => what === 'retry of delivery');
    const shipped = Number(values.get(orderKeyOf(name, 'ship')) ?? 0);
    const isRefused = retries.some(({ outcome }) => outcome === 'already-handled');
    const hasRetryWon = successes.some(({ run }) => retries.some((retry) => retry.run === run));
    meet('a redelivery gets the answer of a retry', hasRetryWon);
    meet('a retry finds its run superseded', isRefused);
    const least = Number(successes.length > 0 || isRefused);
    if (shipped >= least && shipped <= 1) return [];
    return [{ kind: 'redelivery', sentence: `The event ${name} has shipped ${shipped} times` }];
  });
}
