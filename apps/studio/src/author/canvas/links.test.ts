import { describe, expect, test } from 'vitest';
import { YES } from '../../base/blocks/outcomes.ts';
import { outputId } from '../../base/document/outputs.ts';
import { refusalOf } from './connection-rule.ts';
import { type PointerTarget, linkOf, linkText, checkLink, targetsOf } from './links.ts';
import { CALLEES, canvasWith, drawn } from './testkit/drawing.ts';
import { added, sceneWith } from './testkit/scenes.ts';

const document = drawn(
  canvasWith({ a: 'one', b: 'one', c: 'two' }, 'a else'),
  'a -> b',
  'b -> c.x',
);
const { sketch } = sceneWith(document).input;
const [a, c] = [{ node: 'a' }, { node: 'c' }];
const result = { ...a, kind: 'result' } as const;

describe('where a link ends', () => {
  test.each<[PointerTarget, string]>([
    [c, '`y` will get the result of a.'],
    [{ ...c, port: 'x' }, '`x` will get the result of a.'],
    [{ ...c, port: '' }, 'c will run after a.'],
  ])('a value on %j: %s', (pointerTarget, text) => {
    expect(linkText(sketch, linkOf(sketch, result, pointerTarget))).toBe(text);
  });

  test('an outcome brings a value only on a port’s dot, and that of an If never does', () => {
    const portOf = (pointerTarget: PointerTarget) =>
      linkOf(sketch, { ...result, when: 'else' }, pointerTarget).target.parameter;
    const [row, dot] = [
      { ...c, port: 'y' },
      { ...c, port: 'y', isOnDot: true },
    ];
    expect([c, row, dot].map(portOf)).toEqual([undefined, undefined, 'y']);
    const asking = added(sceneWith(document), { block: 'if' }, { link: result }).input.sketch;
    const yes = { ...YES, node: 'if' };
    expect(linkOf(asking, { ...yes, kind: 'result' }, dot).target.parameter).toBeUndefined();
    expect(targetsOf(asking, yes, 'parameter').map(({ parameter }) => parameter)).toEqual([
      undefined,
      undefined,
    ]);
  });

  test('the keyboard offers the ports downstream, the free ones first, and no line twice', () => {
    const [y, x] = ['y', 'x'].map((parameter) => ({ node: 'c', parameter }));
    expect(targetsOf(sketch, a, 'parameter')).toStrictEqual([y, x]);
    expect(targetsOf(sketch, c, 'parameter')).toStrictEqual([]);
  });

  test('whole cards lie downstream, and loops lead upstream', () => {
    const nodesOf = (kind: 'after' | 'back') =>
      targetsOf(sketch, { node: 'b' }, kind).map(({ node }) => node);
    expect([nodesOf('after'), nodesOf('back')]).toStrictEqual([['c'], ['a', 'b']]);
  });

  test('a link drawn backwards from a port takes the outcome under it, or else the result', () => {
    const from = { kind: 'parameter', node: 'c', parameter: 'y' } as const;
    expect(linkOf(sketch, from, a)).toStrictEqual({ source: a, target: from });
    const outcome = outputId({ when: 'else' });
    expect(linkOf(sketch, from, { ...a, outcome }).source).toEqual({ ...a, when: 'else' });
  });
});

describe('refusals', () => {
  test('a loop is named, and its path is along the edges that are there', () => {
    const refusal = checkLink(sketch, { source: c, target: { ...a, parameter: 'x' } });
    expect(refusal?.reason).toContain('c → a → b → c');
    expect(refusal?.path).toStrictEqual(['a', 'b', 'c']);
  });

  test('a pasted edge into a bound port names what that is bound to', () => {
    const refusal = refusalOf(document, CALLEES, { from: 'a', to: 'c', parameter: 'x' });
    expect(refusal?.reason).toContain('already comes from b');
  });

  test('nothing leads into the start', () => {
    expect(checkLink(sketch, linkOf(sketch, result, { node: '@start' }))?.reason).toBe(
      'Nothing comes before the start.',
    );
  });
});
