// The outcomes of a card keep their sides while its branches are drawn.
import { expect, test } from 'vitest';
import { NO, YES } from '../../base/blocks/outcomes.ts';
import { added, placeIn, sceneWith } from './testkit/scenes.ts';

test.each([
  [YES, NO],
  [NO, YES],
])('Yes stays left of No, with a block after %j and then after %j', (...outputs) => {
  let scene = added(sceneWith(), { block: 'if' });
  for (const output of outputs) {
    const block = output === YES ? 'put' : 'get';
    scene = added(scene, { block }, { link: { ...output, kind: 'result', node: 'if' } });
    expect(scene.byId.get('if').geometry.exits.map(({ outcome }) => outcome.label)).toEqual([
      'Yes',
      'No',
    ]);
  }
  expect(placeIn(scene, 'put').x).toBeLessThan(placeIn(scene, 'get').x);
});
