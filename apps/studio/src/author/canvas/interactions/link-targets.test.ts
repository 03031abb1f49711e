import type { FunctionSummary } from '@stormglass/contract';
import { describe, expect, test } from 'vitest';
import type { DagDocument } from '../../../base/document/document.ts';
import { refusalOf } from '../connection-rule.ts';
import { dropOf } from '../drop.ts';
import { targetsOf } from './link-targets.ts';

const summary = (name: string, ...parameters: string[]): [string, FunctionSummary] => [
  name,
  {
    name,
    version: 1,
    language: 'javascript',
    parameters,
    optional: [],
    usesCloud: false,
    timeoutMs: 1_000,
    memoryMb: 64,
  },
];
const functions = new Map([summary('one', 'x'), summary('two', 'left', 'right')]);
const document: DagDocument = {
  nodes: [
    { id: 'a', function: 'one' },
    { id: 'b', function: 'one' },
    { id: 'c', function: 'two' },
  ],
  edges: [
    { from: 'a', to: 'b', parameter: 'x' },
    { from: 'b', to: 'c', parameter: 'left' },
  ],
  places: new Map(),
};

describe('where a link may end', () => {
  const [a, c] = [{ node: 'a' }, { node: 'c' }];

  test('the parameters downstream are offered, the free ones first, and no line twice', () => {
    const [right, left] = ['right', 'left'].map((parameter) => ({ node: 'c', parameter }));
    expect(targetsOf(document, functions, a, 'parameter')).toStrictEqual([right, left]);
    expect(targetsOf(document, functions, c, 'parameter')).toStrictEqual([]);
  });

  test('sentences lie downstream, and loops lead upstream', () => {
    const nodesOf = (kind: 'after' | 'back') =>
      targetsOf(document, functions, { node: 'b' }, kind).map(({ node }) => node);
    expect([nodesOf('after'), nodesOf('back')]).toStrictEqual([['c'], ['a', 'b']]);
  });

  test('a link drawn backwards from a parameter takes the output under it, or else the result', () => {
    const from = { kind: 'parameter', node: 'c', parameter: 'right' } as const;
    const end = { kind: 'result', node: 'a', when: 'else' } as const;
    expect(dropOf(document, functions, from, a)).toStrictEqual({ source: a, targets: [from] });
    expect(dropOf(document, functions, from, { ...a, end }).source).toBe(end);
  });
});

describe('refusals', () => {
  test('a loop is named, and its path is along the edges that are there', () => {
    const refusal = refusalOf(document, functions, { from: 'c', to: 'a', parameter: 'x' });
    expect(refusal?.reason).toContain('c → a → b → c');
    expect(refusal?.path).toStrictEqual(['a', 'b', 'c']);
  });

  test('a bound parameter names what it is bound to', () => {
    const refusal = refusalOf(document, functions, { from: 'a', to: 'c', parameter: 'left' });
    expect(refusal?.reason).toContain('already comes from b');
    expect(refusal?.path).toStrictEqual([]);
  });

  test('an edge that fits is not refused', () => {
    expect(
      refusalOf(document, functions, { from: 'a', to: 'c', parameter: 'right' }),
    ).toBeUndefined();
  });
});
