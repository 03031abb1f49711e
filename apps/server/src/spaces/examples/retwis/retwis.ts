/**
 * Retwis, the Twitter clone, in keys: `follows:…`, `tweets:…` (lists of ids) and `tweet:…`.
 * `npm run bench -- retwis` runs the same functions for a thousand users.
 */
import { COLUMN, type ExampleDefinition } from '../example-definition.ts';

const ROW = 328;

const tweets = [
  { id: '0000001-ada', user: 'ada', text: 'Off to the island.', replyTo: null },
  { id: '0000001-port', user: 'port', text: 'Fog until ten.', replyTo: null },
  { id: '0000002-bo', user: 'bo', text: 'Again!', replyTo: '0000001-port' },
] as const;

const entries = () =>
  Promise.resolve([
    ...['cy', 'di'].map((user) => [`follows:${user}`, ['bo', 'port']] as const),
    ...tweets.map(({ id, user }) => [`tweets:${user}`, [id]] as const),
    ...tweets.map((tweet) => [`tweet:${tweet.id}`, tweet] as const),
  ]);

export const retwis: ExampleDefinition = {
  id: 'retwis',
  title: 'Retwis',
  summary:
    'A small Twitter: Ada asks, Bo answers, two followers read their feeds. Run it twice: the late ' +
    'reader sees the answer immediately, through the session, and the early one only after the commit.',
  dag: 'retwis',
  arguments: {
    ask: { user: 'ada', text: 'Is the ferry running?' },
    answer: { user: 'bo', text: 'From noon.' },
    late: { user: 'cy' },
    early: { user: 'di' },
  },
  consistency: 'causal',
  functionFiles: ['post-tweet.js', 'read-feed.js', 'show-feeds.js'],
  body: {
    consistency: 'causal',
    nodes: [
      { id: 'ask', function: 'postTweet' },
      { id: 'answer', function: 'postTweet' },
      { id: 'late', function: 'readFeed' },
      { id: 'early', function: 'readFeed' },
      { id: 'show', function: 'showFeeds' },
    ],
    edges: [
      { from: 'ask', to: 'answer', parameter: 'replyTo' },
      { from: 'answer', to: 'late', parameter: 'after' },
      { from: 'late', to: 'show', parameter: 'late' },
      { from: 'early', to: 'show', parameter: 'early' },
    ],
    layout: {
      ask: { x: 0, y: 0 },
      answer: { x: 1.25 * COLUMN, y: 0 },
      late: { x: 2.5 * COLUMN, y: 0 },
      early: { x: 0, y: ROW },
      show: { x: 3.75 * COLUMN, y: ROW },
    },
  },
  keyFamilies: ['follows:', 'tweets:', 'tweet:'],
  entries,
  writtenPrefix: 'tweets:',
};
