import { expect, test } from 'vitest';
import { calleesOf } from '../../base/document/callees.ts';
import { EMPTY_DOCUMENT } from '../../base/document/document.ts';
import { Sketch } from '../drawing/sketch.ts';
import { getPreview } from '../example/example-store.ts';
import { namedFieldCommands } from './named-field.ts';
import { sceneAfter } from './scene.ts';
import { added, after, sceneWith } from './testkit/scenes.ts';

test.each([
  ['results', 'result.results'],
  ['everything', undefined],
])('behind a For each, the port %s gets %s', (port, value) => {
  const callees = calleesOf(new Map([['sum', { parameters: [port], optional: [] }]]), undefined);
  const empty = sceneAfter(sceneWith(), new Sketch(EMPTY_DOCUMENT, callees, []));
  const link = { kind: 'result', node: 'each' } as const;
  const scene = added(added(empty, { block: 'each' }), { function: 'sum' }, { link });
  const { document } = after(scene, namedFieldCommands(scene.input.sketch, getPreview(), 'sum'))
    .input.sketch;
  const filling = document.edges.filter(({ parameter }) => parameter === port);
  expect(filling.map((edge) => [edge.from, edge.value])).toEqual([['each', value]]);
});
