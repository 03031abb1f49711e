/**
 * A small bundle with a part of every kind.
 */

export const code = (name: string, source: string) => ({
  name,
  source: `export default ${source}`,
});
export const chain = (parameter: string) => ({
  name: 'chain',
  nodes: [
    { id: 'a', function: 'first' },
    { id: 'b', function: 'second' },
  ],
  edges: [{ from: 'a', to: 'b', parameter }],
});
export const daily = { name: 'daily', dag: 'chain', schedule: { everyMs: 86_400_000 } };
export const KEYS = [
  { key: 'a/counter', kind: 'counter', value: -2.5 },
  { key: 'bytes', kind: 'register', value: { $bytes: 'AAE=' } },
  { key: 'empty', kind: 'set', value: [] },
  {
    key: 'link',
    kind: 'register',
    value: 'x'.repeat(20_000),
    expiresAt: '2999-01-01T00:00:00.000Z',
  },
  { key: 'map', kind: 'map', value: JSON.parse('{"__proto__": 1, "b": {"$ref": "null"}}') },
  { key: 'max', kind: 'max', value: 0 },
  { key: 'null', kind: 'register', value: null },
  { key: 'set', kind: 'set', value: ['a', 1, { b: 2 }] },
];
export const OLD = {
  functions: [code('first', '() => 1'), code('second', '(x) => x + 1')],
  dags: [chain('x')],
  triggers: [daily],
  data: KEYS,
};
export const ALL = ['functions/first', 'functions/second', 'dags/chain', 'triggers/daily'];
