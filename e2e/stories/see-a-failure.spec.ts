/**
 * A run that fails says why, and where in the user's own source.
 */
import { test } from '../studio-fixture.ts';

test("a function that throws: the node, the words, the user's own line", async ({
  api,
  studio,
  unique,
}) => {
  const [thrower, dag] = [unique('thrower'), unique('throwing')];
  await api.putFunction(
    thrower,
    [
      'export default (photo) => {',
      '  const first = photo.tags',
      '  return first.length // there are none',
      '}',
    ].join('\n'),
  );
  const after = unique('after');
  await api.putFunction(after, 'export default (x) => x');
  await api.putDag(dag, {
    nodes: [
      { id: 'count', function: thrower },
      { id: 'then', function: after },
    ],
    edges: [{ from: 'count', to: 'then', parameter: 'x' }],
  });
  await studio.openDag(dag);
  await studio.setArgument('count', 'photo', '{}');
  await studio.run();
  await studio.expectStatus('count', 'failed');
  await studio.expectRunProblem('function-failed', /TypeError: .*line 3/su);
  await studio.expectFailingLine(3, 'return first.length // there are none');
  await studio.selectNode('count');
  await studio.expectSourceProblem({ line: 3, column: 16 });
});
