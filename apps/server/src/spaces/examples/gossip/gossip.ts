/**
 * Aggregation by gossip: functions that run at the same time, and talk by `cloud.send` and `cloud.recv`.
 */
import { COLUMN, type ExampleDefinition } from '../example-definition.ts';

const ROW = 248;

const readings = Object.entries({ hill: 10, harbour: 12, town: 23 });
const stations = readings.map(([station]) => station);

export const gossip: ExampleDefinition = {
  id: 'gossip',
  title: 'Gossip aggregation',
  summary:
    'Three stations find their mean temperature without a leader, by messages to random peers ' +
    '(push-sum). Run it with 2 rounds, then with 20: the estimates close in on the mean.',
  dag: 'gossip',
  arguments: {
    plan: { members: stations.length, rounds: 8 },
    ...Object.fromEntries(readings.map(([station, value]) => [station, { value }])),
  },
  functionFiles: ['plan-gossip.js', 'push-sum.js', 'compare-estimates.js'],
  body: {
    consistency: 'lww',
    nodes: [
      { id: 'plan', function: 'planGossip' },
      ...stations.map((id) => ({ id, function: 'pushSum' })),
      { id: 'compare', function: 'compareEstimates' },
    ],
    edges: stations.flatMap((station) => [
      { from: 'plan', to: station, parameter: 'plan' },
      { from: station, to: 'compare', parameter: station },
    ]),
    layout: {
      plan: { x: 0, y: ROW },
      ...Object.fromEntries(stations.map((id, row) => [id, { x: 1.5 * COLUMN, y: row * ROW }])),
      compare: { x: 3 * COLUMN, y: ROW },
    },
  },
  // Its only keys are named after the run's id, so none can be a user's.
  keyFamilies: [],
  entries: () => Promise.resolve([]),
};
