// Tests which keys can still be read after an edge, by downstream nodes and by branches that join them.
import { expect, test } from 'vitest';
import type { NodeId } from '../base/ids.ts';
import { keysReadAfter } from './keys-read-after.ts';

/** Edges as `a>b`; nodes without keys may read anything. */
function readAfter(
  edges: string,
  edge: readonly [NodeId, NodeId],
  keys: Readonly<Record<NodeId, string>>,
  withBranches = false,
): readonly string[] | 'any' {
  const drawn = edges.split(' ').map((text) => {
    const [from = '', to = ''] = text.split('>');
    return { from, to, parameter: from };
  });
  const named = new Map(Object.entries(keys));
  const keysOf = (node: NodeId) => named.get(node)?.split('').filter(Boolean);
  const [from, to] = edge;
  const found = keysReadAfter({ edges: drawn }, { from, to }, { keysOf, withBranches });
  return found === undefined ? 'any' : [...found].toSorted();
}

test('[DAG6] all nodes after the edge count, and no node before it or parallel to it does', () => {
  const chain = 'a>f f>g g>h f>other';
  expect(readAfter(chain, ['f', 'g'], { g: 'k', h: 'lm' })).toEqual(['k', 'l', 'm']);
  expect(readAfter(chain, ['g', 'h'], { h: '' })).toEqual([]);
});

test('[DAG6] a single function with cloud anywhere after the edge means that any key may be read', () => {
  expect(readAfter('f>g g>h g>i', ['f', 'g'], { g: 'k', h: 'l' })).toBe('any');
  expect(readAfter('f>g f>h', ['f', 'g'], { g: 'k' })).toEqual(['k']);
});

test('[DAG6] a branch that joins the nodes after the edge counts at levels that compare branches', () => {
  const v = 'a>f f>join a>b b>join c>b join>end';
  const keys = { join: 'j', end: 'e', b: 'x', c: 'y' };
  expect(readAfter(v, ['f', 'join'], keys)).toEqual(['e', 'j']);
  // Nodes upstream of the edge do not count: they have finished reading.
  expect(readAfter(v, ['f', 'join'], keys, true)).toEqual(['e', 'j', 'x', 'y']);
  expect(readAfter(v, ['f', 'join'], { join: 'j', end: 'e', b: 'x' }, true)).toBe('any');
});
