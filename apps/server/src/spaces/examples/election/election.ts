/**
 * A leader election in Python, in two versions side by side: one polls keys, and one sends messages.
 */
import { COLUMN, type ExampleDefinition } from '../example-definition.ts';

const ROW = 200;

const ids = [17, 42, 8];
const candidates = Object.entries({ poll: 'electByPolling', ring: 'electByMessages' }).flatMap(
  ([version, name]) => ids.map((thisid, at) => ({ id: `${version}${at + 1}`, name, thisid })),
);

export const election: ExampleDefinition = {
  id: 'election',
  title: 'Leader election',
  summary:
    'Three Python functions agree on a leader, once by polling keys four times a second, and once by ' +
    'messages in a ring. Run it twice, and compare their times.',
  dag: 'election',
  arguments: Object.fromEntries(candidates.map(({ id, thisid }) => [id, { thisid }])),
  functionFiles: ['elect-by-polling.py', 'elect-by-messages.py', 'compare-elections.py'],
  body: {
    consistency: 'lww',
    nodes: [
      ...candidates.map(({ id, name }) => ({ id, function: name })),
      { id: 'compare', function: 'compareElections' },
    ],
    edges: candidates.map(({ id }) => ({ from: id, to: 'compare', parameter: id })),
    layout: {
      ...Object.fromEntries(candidates.map(({ id }, row) => [id, { x: 0, y: row * ROW }])),
      compare: { x: 2 * COLUMN, y: 2.5 * ROW },
    },
  },
  // Its only keys are named after the run's id, so none can be a user's.
  keyFamilies: [],
  entries: () => Promise.resolve([]),
};
