/**
 * A shop for Send traffic: many customers, who warm the caches, and a stock that loses updates.
 */
import { COLUMN, type ExampleDefinition } from '../example-definition.ts';

const ROW = 184;
/** The branches are staggered, so that each has a free way down to the caches. */
const STEP = 208;
/** `take-order.js` draws from as many. */
const CUSTOMERS = 60;

const entries = () =>
  Promise.resolve([
    ...Object.entries({ tea: 4, pot: 25 }).flatMap(([item, price]) => [
      [`shop:price:${item}`, price] as const,
      [`shop:stock:${item}`, 5_000] as const,
    ]),
    ...Array.from({ length: CUSTOMERS }, (_, index) => index + 1).map(
      (id) => [`shop:customer:${id}`, { name: `Customer ${id}`, discount: (id % 3) * 5 }] as const,
    ),
  ]);

export const shop: ExampleDefinition = {
  id: 'shop',
  title: 'Shop under traffic',
  summary:
    'This shop runs at Causal on purpose: the default level would lose none of its updates. Four callers ' +
    'order tea, every run succeeds, and yet most updates of the stock are lost. Watch, and then repair it.',
  dag: 'shop',
  arguments: { order: { number: 1 } },
  traffic: { order: { number: '{n}' } },
  consistency: 'causal',
  functionFiles: [
    'take-order.js',
    'load-customer.js',
    'load-price.js',
    'reserve-item.js',
    'charge-card.js',
  ],
  body: {
    consistency: 'causal',
    nodes: [
      { id: 'order', function: 'takeOrder' },
      { id: 'customer', function: 'loadCustomer' },
      { id: 'price', function: 'loadPrice' },
      { id: 'reserve', function: 'reserveItem' },
      { id: 'charge', function: 'chargeCard' },
    ],
    edges: [
      ...['customer', 'price', 'reserve'].map((to) => ({ from: 'order', to, parameter: 'order' })),
      { from: 'customer', to: 'charge', parameter: 'customer' },
      { from: 'price', to: 'charge', parameter: 'price' },
      { from: 'reserve', to: 'charge', parameter: 'left' },
    ],
    layout: {
      order: { x: 0, y: ROW },
      customer: { x: COLUMN, y: 0 },
      price: { x: COLUMN + STEP, y: ROW },
      reserve: { x: COLUMN + 2 * STEP, y: 2 * ROW },
      charge: { x: 2 * (COLUMN + STEP), y: ROW },
    },
  },
  keyFamilies: ['shop:'],
  entries,
  writtenPrefix: 'shop:stock:',
};
