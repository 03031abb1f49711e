// An impatient client repeats its call on another machine. The first try commits while the second still runs.
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { pay } from '../world/payments.ts';
import { update, work } from '../world/script.ts';

/** @param bodyOf makes the payment from the ticket that a try has drawn */
async function play(bodyOf: (ticket: unknown) => unknown) {
  function* script() {
    yield* work(400);
    yield* pay(bodyOf(yield* update('tickets', (count = 0) => Number(count) + 1)));
  }
  const scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: [{ name: 'buy', parameters: [], script }],
    dags: [{ name: 'd', nodes: [{ id: 'n', function: 'buy' }], edges: [] }],
    clients: [[{ do: 'invoke', invocation: 'i', dag: 'd', level: 'lww', idempotencyKey: 'i' }]],
    machines: { count: 3, leaseMs: 4_000, faults: [], patienceMs: 300 },
  };
  const { simulation, violations } = await runSchedule({ seed: '1', scenario });
  const entriesOf = (kind: string) => simulation.history.filter((one) => one.kind === kind);
  return {
    violations,
    paid: entriesOf('payment').map(({ run, body }) => `${run} pays ${body}`),
    marked: entriesOf('marked').map(({ run }) => run),
  };
}

test('[FETCH13] a try is marked for a payment that the try which has committed did not make', async () => {
  expect(await play((ticket) => ticket)).toEqual({
    violations: [],
    paid: ['i pays 1', 'i~2 pays 2'],
    marked: ['i~2'],
  });
});

test('[FETCH13] the commit of one try accounts for the same payment of another', async () => {
  expect(await play(() => 7)).toEqual({
    violations: [],
    paid: ['i pays 7', 'i~2 pays 7'],
    marked: [],
  });
});
