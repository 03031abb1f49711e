import { expect, test } from 'vitest';
import type { ConsistencyLevel } from '../base/consistency-level.ts';
import { DEFAULT_LEVEL } from '../base/consistency-level.ts';
import { checkDagLevel, levelOfDagRun } from './run-level.ts';

const functions = {
  plain: {},
  weak: { consistency: 'lww' },
  alsoWeak: { consistency: 'lww' },
  cut: { consistency: 'causal-cut' },
  migrated: { consistency: 'lww', levelOrigin: 'migration' },
};
const dagOf = (callees: string, consistency?: ConsistencyLevel, name = 'd') => ({
  name,
  consistency,
  nodes: callees.split(' ').map((id) => (id in functions ? { id, function: id } : { id, dag: id })),
});
const dags = {
  inner: dagOf('weak', undefined, 'inner'),
  pair: dagOf('plain', 'causal-cut', 'pair'),
};
const find = {
  function: (name) => ({ name, ...functions[name] }),
  dag: (name) => dags[name],
};

test.each([
  ['plain', undefined, undefined, DEFAULT_LEVEL],
  ['weak alsoWeak', undefined, undefined, 'lww'],
  ['weak inner', undefined, undefined, 'lww'],
  ['weak plain', 'causal', undefined, 'causal'],
  ['weak', 'causal', 'repeatable-read', 'repeatable-read'],
  ['cut pair', 'serializable', undefined, 'serializable'],
  ['migrated plain', undefined, undefined, 'lww'],
] as const)(
  'a DAG of %s that states %s, asked for at %s, runs at %s',
  (callees, own, asked, level) => {
    expect(levelOfDagRun(asked, dagOf(callees, own), find)).toEqual({ ok: true, value: level });
  },
);

test.each([
  ['weak cut', undefined, 'weak states lww, and cut causal-cut. Set "consistency" in the DAG.'],
  ['plain cut', undefined, 'cut states causal-cut, and plain none'],
  ['cut', 'causal', 'The function cut states the level causal-cut, and would run at causal'],
  ['pair', 'repeatable-read', 'The DAG pair states the level causal-cut'],
] as const)('a DAG of %s that states %s is neither saved nor run', (callees, own, message) => {
  const dag = dagOf(callees, own);
  expect(checkDagLevel(dag, find)?.detail).toContain(message);
  expect(levelOfDagRun(undefined, dag, find)).toEqual({
    ok: false,
    failure: checkDagLevel(dag, find),
  });
});

test('a request cannot run a callee below its level', () => {
  expect(levelOfDagRun('lww', dagOf('pair', 'serializable'), find).ok).toBe(false);
});
