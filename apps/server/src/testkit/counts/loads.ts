/**
 * The calls whose steps are counted, and the functions and keys that they need.
 */
import { readFileSync } from 'node:fs';

export interface Load {
  readonly target: string;
  readonly body: object;
  /** A part of the answer. */
  readonly expected: string;
  /** The number of calls that arrive in one turn. Its figures are for all of them. */
  readonly together?: number;
}

const range = (length: number): number[] => Array.from({ length }, (_, n) => n);
const TEN_KEYS = range(10).map((n) => `ten-${n}`);
const FOLLOWED = range(50).map((n) => n + 2);

const FUNCTIONS = {
  increment: '(x) => x + 1',
  square: '(x) => x * x',
  readTen: 'async (keys, cloud) => (await cloud.get(keys)).length',
  incrementAndKeep: 'async (x, key, cloud) => { await cloud.put(key, x + 1); return x + 1; }',
  squareAndKeep: 'async (x, key, cloud) => { await cloud.put(key, x * x); return x * x; }',
};
const READ_FEED = new URL('../../spaces/examples/retwis/read-feed.js', import.meta.url);

const chainOf = (first: string, second: string) => ({
  nodes: [
    { id: 'increment', function: first },
    { id: 'square', function: second },
  ],
  edges: [{ from: 'increment', to: 'square', parameter: 'x' }],
});

function tweetsOf(user: number): [string, object][] {
  const id = `${String(user).padStart(7, '0')}-${user}`;
  const tweet = { id, user, text: 'Some words of a tweet.', replyTo: null };
  return [
    [`keys/tweets:${user}`, { value: [id] }],
    [`keys/tweet:${id}`, { value: tweet }],
  ];
}

/** The path and the body of each `PUT`. */
export const SETUP: readonly (readonly [string, object])[] = [
  ...Object.entries(FUNCTIONS).map(
    ([name, code]) => [`functions/${name}`, { source: `export default ${code}` }] as const,
  ),
  ['functions/readFeed', { source: readFileSync(READ_FEED, 'utf8') }],
  ['dags/composition', chainOf('increment', 'square')],
  ['dags/kept', chainOf('incrementAndKeep', 'squareAndKeep')],
  ['dags/list', { nodes: [{ id: 'square', function: 'square', each: 'x' }], edges: [] }],
  ...TEN_KEYS.map((key) => [`keys/${key}`, { value: { key, text: 'abc' } }] as const),
  ['keys/follows:1', { value: FOLLOWED }],
  ...FOLLOWED.flatMap(tweetsOf),
];

const timeline: Load = {
  target: 'functions/readFeed',
  body: { arguments: { user: 1 } },
  expected: '"replyTo"',
};

const composition: Load = {
  target: 'dags/composition',
  body: { arguments: { increment: { x: 4 } } },
  expected: '"result":25',
};

export const LOADS: Readonly<Record<string, Load>> = {
  'f(g(x))': composition,
  'ten hits': {
    target: 'functions/readTen',
    body: { arguments: { keys: TEN_KEYS } },
    expected: '"result":10',
  },
  timeline,
  'timeline at causal': { ...timeline, body: { ...timeline.body, consistency: 'causal' } },
  'two puts': {
    target: 'dags/kept',
    body: { arguments: { increment: { x: 4, key: 'first' }, square: { key: 'second' } } },
    expected: '"result":25',
  },
  '100 items': {
    target: 'dags/list',
    body: { arguments: { square: { x: range(100) } } },
    expected: ',9801]',
  },
  '16 f(g(x)) concurrently': { ...composition, together: 16 },
};
