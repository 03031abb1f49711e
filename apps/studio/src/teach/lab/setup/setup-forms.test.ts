import { experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { changeRow, entryOf, rowOf } from './entry-rows.ts';
import { renameRuns, replaceDag } from './renames.ts';

const nodes = (...ids) => ids.map((id) => ({ id, function: 'f' }));
const shop = experiment.parse({
  stormglass: 1,
  dag: { name: 'shop', nodes: nodes('a', 'b', 'c') },
  functions: [],
  arguments: { a: { x: 1 }, b: { x: 2, y: 3 }, c: { x: 4 } },
  placement: { a: 'w2', c: 'w1' },
  runs: [
    { name: 'run2', dag: 'shop', arguments: { a: { x: 5 } } },
    { name: 'run3', function: 'f', continues: 'run2' },
  ],
  schedule: '# run2\nstart run2\nrun2.a@w1 get run2\nhold mail run2.a>main.b\nstart run3',
  setup: { placements: { run2: { a: 'w1' } } },
});

test('a renamed run keeps its steps, its placement and the run that continues it', () => {
  const { runs, schedule, setup } = renameRuns(shop, new Map([['run2', 'ben']]));
  expect(schedule).toBe('# run2\nstart ben\nben.a@w1 get run2\nhold mail ben.a>main.b\nstart run3');
  expect(runs).toMatchObject([{ name: 'ben' }, { name: 'run3', continues: 'ben' }]);
  expect(setup.placements).toEqual({ ben: { a: 'w1' } });
  expect(() => renameRuns(shop, new Map([['run2', 'main']]))).toThrow('Two runs are named main.');
});

test('inputs and placements follow a node, leave with it, and give way to an edge', () => {
  const edges = [{ from: 'first', to: 'b', parameter: 'x' }];
  const names = new Map(Object.entries({ a: 'first', b: 'b' }));
  const changed = replaceDag(shop, { name: 'shop', nodes: nodes('first', 'b'), edges }, names);
  expect(changed.arguments).toEqual({ first: { x: 1 }, b: { y: 3 } });
  expect(changed.placement).toEqual({ first: 'w2' });
  expect(changed.runs[0].arguments).toEqual({ first: { x: 5 } });
});

const siblings = [
  { value: 'ann', writer: 'w1' },
  { value: 'ben', writer: 'w2' },
];
const sign = { key: 'sign', siblings, version: { w1: 1, w2: 1 } };
const edited = (fields) => entryOf(changeRow(rowOf(sign), fields));

test('an edited sibling keeps its writer and version; another number of them gets a new version', () => {
  expect(edited({})).toBe(sign);
  expect(edited({ siblings: ['7'] })).toMatchObject({
    siblings: [siblings[0], { value: 7, writer: 'w2' }],
    version: sign.version,
  });
  expect(edited({ siblings: [] })).toEqual({ key: 'sign', value: 'ann' });
});

test('a version and dependencies are typed as JSON, or refused with an example', () => {
  expect(edited({ version: '{"w1": 3, "w2": 1}', dependencies: '{"k": {"w1": 2}}' })).toMatchObject(
    {
      version: { w1: 3, w2: 1 },
      dependencies: { k: { w1: 2 } },
    },
  );
  expect(() => edited({ version: 'new' })).toThrow('The version of sign must be JSON such as');
});
