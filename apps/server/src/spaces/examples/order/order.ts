/**
 * An order as a flow: a branch, a list, a retry, an error path, a loop and a sub-DAG.
 */
import { COLUMN, type ExampleDefinition } from '../example-definition.ts';

/** Wider and higher than usual, because conditions stand on their nodes. */
const STEP = 1.25 * COLUMN;
const ROW = 264;

const PRICES = { tea: 4, pot: 25, samovar: 480 };

export const order: ExampleDefinition = {
  id: 'order',
  title: 'An order that can go wrong',
  summary:
    'Each item is held, a large order is reviewed, and a busy bank is asked again. Pay with the card ' +
    '"expired", and the error edge gives the items back.',
  dag: 'order',
  arguments: { take: { customer: 'Ada', card: 'valid', basket: { tea: 2, pot: 4, samovar: 1 } } },
  consistency: 'lww',
  functionFiles: [
    'read-order.js',
    'hold-item.js',
    'review-order.js',
    'pay-order.js',
    'check-payment.js',
    'print-label.js',
    'notify-customer.js',
    'release-items.js',
  ],
  subDags: {
    shipping: {
      nodes: [
        { id: 'label', function: 'printLabel', each: 'item' },
        { id: 'notify', function: 'notifyCustomer' },
      ],
      edges: [{ from: 'label', to: 'notify', parameter: 'labels' }],
      layout: { label: { x: 0, y: 0 }, notify: { x: STEP, y: 0 } },
    },
  },
  body: {
    nodes: [
      { id: 'take', function: 'readOrder' },
      { id: 'review', function: 'reviewOrder' },
      { id: 'reserve', function: 'holdItem', each: 'item', concurrency: 4 },
      {
        id: 'charge',
        function: 'payOrder',
        arguments: { currency: 'EUR' },
        timeoutMs: 5_000,
        retry: { maxRetries: 3, delayMs: 200, when: "error.name == 'Busy'" },
      },
      {
        id: 'settle',
        function: 'checkPayment',
        repeat: { while: 'result.pending', into: 'payment' },
      },
      { id: 'ship', dag: 'shipping' },
      { id: 'release', function: 'releaseItems' },
    ],
    edges: [
      {
        from: 'take',
        to: 'review',
        parameter: 'total',
        when: 'result.total > 500',
        value: 'result.total',
      },
      { from: 'take', to: 'charge', when: 'else' },
      { from: 'take', to: 'charge', parameter: 'order' },
      { from: 'take', to: 'reserve', parameter: 'item', value: 'result.items' },
      { from: 'review', to: 'charge', when: 'result.ok' },
      { from: 'review', to: 'release', parameter: 'why', when: 'else', value: 'result.message' },
      { from: 'reserve', to: 'charge', parameter: 'held' },
      { from: 'reserve', to: 'release', parameter: 'held' },
      { from: 'charge', to: 'settle', parameter: 'payment' },
      { from: 'charge', to: 'release', parameter: 'why', when: 'error', value: 'error.message' },
      { from: 'settle', to: 'ship', parameter: 'item', value: 'result.items' },
      { from: 'settle', to: 'ship', parameter: 'payment' },
    ],
    layout: {
      take: { x: 0, y: ROW / 2 },
      review: { x: STEP, y: 0 },
      reserve: { x: STEP, y: 1.5 * ROW },
      charge: { x: 2 * STEP, y: ROW / 2 },
      settle: { x: 3 * STEP, y: 0 },
      release: { x: 3 * STEP, y: 1.5 * ROW },
      ship: { x: 4 * STEP, y: 0 },
    },
  },
  keyFamilies: ['order:'],
  entries: () =>
    Promise.resolve(Object.entries(PRICES).map(([name, price]) => [`order:price:${name}`, price])),
};
