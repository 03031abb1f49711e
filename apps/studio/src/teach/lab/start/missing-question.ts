/** The classic causal anomaly: a reader sees an answer, and then a cache without its question. */
import { type ExperimentInput, offeredRules } from '@stormglass/contract/lab';

const ASK = `export default (text, cloud) => cloud.put('questions', [text]);
`;
const ANSWER = `export default async (text, after, cloud) => {
  const questions = await cloud.get('questions');
  if (questions.length > 0) await cloud.put('answers', [text]);
};
`;
const SHOW = `export default async (key, page = {}, cloud) => {
  const posts = await cloud.get(key);
  return { ...page, [key]: posts };
};
`;

export const experiment: ExperimentInput = {
  stormglass: 1,
  dag: {
    name: 'missing-question',
    nodes: [
      { id: 'inbox', function: 'show' },
      { id: 'thread', function: 'show' },
    ],
    edges: [{ from: 'inbox', to: 'thread', parameter: 'page' }],
    layout: { inbox: { x: 0, y: 0 }, thread: { x: 320, y: 0 } },
  },
  dags: [
    {
      name: 'chat',
      nodes: [
        { id: 'ann', function: 'ask' },
        { id: 'ben', function: 'answer' },
      ],
      edges: [{ from: 'ann', to: 'ben', parameter: 'after' }],
      layout: { ann: { x: 0, y: 0 }, ben: { x: 320, y: 0 } },
    },
  ],
  functions: [
    { name: 'ask', source: ASK },
    { name: 'answer', source: ANSWER },
    { name: 'show', source: SHOW },
  ],
  arguments: { inbox: { key: 'answers' }, thread: { key: 'questions' } },
  placement: { inbox: 'w1', thread: 'w2' },
  runs: [
    {
      name: 'chat',
      dag: 'chat',
      arguments: { ann: { text: 'When?' }, ben: { text: 'Noon.' } },
      placement: { ann: 'w1', ben: 'w1' },
    },
  ],
  level: 'lww',
  data: [
    { key: 'questions', value: [] },
    { key: 'answers', value: [] },
  ],
  caches: { w2: ['questions'] },
  grain: 'call',
  rule: offeredRules[2],
  view: { key: 'questions' },
};
