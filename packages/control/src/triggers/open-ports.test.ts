import type { Dag } from '@stormglass/core';
import { expect, test, vi } from 'vitest';
import { openPortsOf } from './open-ports.ts';

test('a sub-DAG is searched for handlers once, however many paths lead to it', () => {
  const isHandler = vi.fn<() => boolean>(() => false);
  const definition = {
    name: 'f',
    parameters: [{ name: 'x', required: true }],
    get isHandler() {
      return isHandler();
    },
  };
  const dags = Array.from({ length: 6 }, (_, at): Dag => {
    const callee = at === 0 ? { function: 'f' } : { dag: String(at - 1) };
    const nodes = ['a', 'b', 'c'].map((id) => ({ id, ...callee }));
    return { name: String(at), version: 1, nodes, edges: [] };
  });
  const find = { function: () => definition, dag: (name) => dags[Number(name)] };
  expect(openPortsOf(find, { kind: 'dag', dag: dags[5]! }).ok).toBe(true);
  expect(isHandler).toHaveBeenCalledTimes(3);
});
