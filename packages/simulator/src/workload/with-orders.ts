/**
 * Replaces the clients of a drawn scenario with orders that draw tickets and pay for them at the service that
 * counts: in one call, in the next node, in items and in branches. Late orders pay before their update.
 */
import { type ConsistencyLevel, type Key, levelTraits } from '@stormglass/core';
import type { ClientStep, Scenario, ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';
import { LATE_ORDER, ORDER } from '../schedule/tries.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { pay } from '../world/payments.ts';
import { get, put, type ScriptRun, update, work } from '../world/script.ts';
import { seededRandom } from '../world/seeded-random.ts';

const draw = (key: unknown): ScriptRun => update(String(key), (count = 0) => Number(count) + 1);

export const orderFunctions: readonly ScenarioFunction[] = [
  { name: 'reserve', parameters: ['key'], script: draw },
  {
    name: 'payFor',
    parameters: ['ticket'],
    *script(ticket) {
      yield* pay(ticket);
    },
  },
  {
    name: 'reserveAndPay',
    parameters: ['key', 'workMs'],
    *script(key, workMs = 0) {
      const ticket = yield* draw(key);
      yield* work(Number(workMs));
      yield* pay(ticket);
    },
  },
  {
    name: 'readPayPut',
    parameters: ['key'],
    *script(key) {
      const ticket = Number((yield* get(String(key))) ?? 0) + 1;
      yield* pay(ticket);
      yield* put(String(key), ticket);
    },
  },
  {
    // Only a payment that depends on the key can differ in the next attempt.
    name: 'payAndReserve',
    parameters: ['key', 'isFixed'],
    *script(key, isFixed) {
      yield* pay(isFixed === true ? 0 : ((yield* get(String(key))) ?? 0));
      yield* draw(key);
    },
  },
];

function dagsOver(x: string, y: string): readonly ScenarioDag[] {
  const singleNodeDag = (
    name: string,
    called: string,
    values: Record<string, unknown>,
  ): ScenarioDag => ({
    name,
    nodes: [{ id: 'n', function: called, arguments: values }],
    edges: [],
  });
  return [
    singleNodeDag('one-call', 'reserveAndPay', { key: x }),
    {
      name: 'two-nodes',
      nodes: [
        { id: 'reserve', function: 'reserve', arguments: { key: y } },
        { id: 'pay', function: 'payFor' },
      ],
      edges: [{ from: 'reserve', to: 'pay', parameter: 'ticket' }],
    },
    {
      name: 'items',
      nodes: [
        { id: 'all', function: 'reserveAndPay', each: 'key', arguments: { key: [x, y, x, x] } },
      ],
      edges: [],
    },
    {
      name: 'branches',
      nodes: [
        { id: 'slow', function: 'reserveAndPay', arguments: { key: x, workMs: 3 } },
        { id: 'quick', function: 'reserveAndPay', arguments: { key: x } },
      ],
      edges: [],
    },
    singleNodeDag('fixed', 'payAndReserve', { key: x, isFixed: true }),
    singleNodeDag('late', 'payAndReserve', { key: x }),
    singleNodeDag('read-pay-put', 'readPayPut', { key: x }),
  ];
}

/** A ticket that an order draws, with the paths of the calls that draw it and pay for it. */
export interface OrderedTicket {
  readonly key: Key;
  readonly drawer: string;
  readonly payer: string;
  /** The payment comes before the draw, so its body is not the ticket. */
  readonly isPaidFirst: boolean;
}

export const ticketsOf = ({ nodes, edges }: ScenarioDag): readonly OrderedTicket[] =>
  nodes.flatMap(({ id, function: called, each, arguments: values }) =>
    [values?.['key']]
      .flat()
      .filter((key) => typeof key === 'string')
      .map((key, index) => {
        const drawer = each === undefined ? id : `${id}[${index}]`;
        const payer =
          edges.find(({ from, parameter }) => from === id && parameter === 'ticket')?.to ?? drawer;
        return { key, drawer, payer, isPaidFirst: called === 'payAndReserve' };
      }),
  );

export function withOrders(seed: string, level: ConsistencyLevel, scenario: Scenario): Scenario {
  const random = seededRandom(`${seed}/orders`);
  const { validatesAll } = levelTraits[level];
  const dags = dagsOver('tickets', drawOne(random, ['tickets', 'seats']));
  const names = dags
    .map(({ name }) => name)
    .filter((name) => validatesAll || name !== 'read-pay-put');
  const clients = Array.from({ length: 3 }, (_, client) =>
    [0, 1, 2].flatMap((round): readonly ClientStep[] => {
      const dag = drawOne(random, names);
      const invocation = `${dag === 'late' && !validatesAll ? LATE_ORDER : ORDER}${client}-${round}`;
      const idempotencyKey = drawChance(random, 0.3) ? invocation : undefined;
      return [
        { do: 'wait', durationMs: drawInteger(random, { min: 0, max: 40 }) },
        { do: 'invoke', invocation, dag, level, idempotencyKey },
      ];
    }),
  );
  return {
    ...scenario,
    functions: [...scenario.functions, ...orderFunctions],
    // The checks judge the mark of an order that pays again, so its changed request has to be sent.
    dags: [...scenario.dags, ...dags.map((dag) => ({ ...dag, onMismatch: 'send' as const }))],
    clients,
  };
}
