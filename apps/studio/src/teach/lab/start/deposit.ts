/** The experiment with which the Lab opens: two runs each add to the balance that they have read. */
import { experiment } from '@stormglass/contract/lab';

const source = `export default async (amount, cloud) => {
  const balance = await cloud.get('balance');
  await cloud.put('balance', balance + amount);
};
`;

const depositOf = (amount: number, worker: string) => ({
  arguments: { deposit: { amount } },
  placement: { deposit: worker },
});

export const deposit = experiment.parse({
  stormglass: 1,
  dag: { name: 'deposit', nodes: [{ id: 'deposit', function: 'deposit' }], edges: [] },
  functions: [{ name: 'deposit', source }],
  ...depositOf(10, 'w1'),
  runs: [{ name: 'run2', dag: 'deposit', ...depositOf(20, 'w2') }],
  level: 'causal',
  data: [{ key: 'balance', value: 100 }],
  caches: { w1: ['balance'], w2: ['balance'] },
  grain: 'access',
  schedule: 'start run2',
  view: { key: 'balance' },
});
