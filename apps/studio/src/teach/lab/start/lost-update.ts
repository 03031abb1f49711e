/** The classic lost update: two runs each add to the balance that they have read. */
import { experiment, MAIN_RUN, offeredRules } from '@stormglass/contract/lab';

export const BALANCE_KEY = 'balance';
export const OPENING_BALANCE = 100;

export const deposits = [
  { run: MAIN_RUN, node: 'ann', worker: 'w1', amount: 10 },
  { run: 'ben', node: 'ben', worker: 'w2', amount: 20 },
] as const;
export type Deposit = (typeof deposits)[number];

export const DEPOSIT_SOURCE = `export default async (amount, cloud) => {
  const balance = await cloud.get('${BALANCE_KEY}');
  await cloud.put('${BALANCE_KEY}', balance + amount);
};
`;

const dagOf = (name: string, { node }: Deposit) => ({
  name,
  nodes: [{ id: node, function: 'deposit' }],
  edges: [],
});
const inputsOf = ({ node, worker, amount }: Deposit) => ({
  arguments: { [node]: { amount } },
  placement: { [node]: worker },
});
const [ann, ben] = deposits;

export const lostUpdate = experiment.parse({
  stormglass: 1,
  dag: dagOf('lost-update', ann),
  functions: [{ name: 'deposit', source: DEPOSIT_SOURCE }],
  ...inputsOf(ann),
  dags: [dagOf('second-deposit', ben)],
  runs: [{ name: ben.run, dag: 'second-deposit', ...inputsOf(ben) }],
  level: 'lww',
  data: [{ key: BALANCE_KEY, value: OPENING_BALANCE }],
  grain: 'access',
  rule: offeredRules[0],
  view: { key: BALANCE_KEY },
});
