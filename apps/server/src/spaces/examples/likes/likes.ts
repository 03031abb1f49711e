/**
 * A counter on three replicas, which take writes without asking each other (docs/operating/replicas.md).
 */
import { COLUMN, type ExampleDefinition } from '../example-definition.ts';

export const LIKES = { key: 'likes:storm', start: 10, replicas: 3 };

export const likes: ExampleDefinition = {
  id: 'likes',
  title: 'Likes',
  summary:
    'A counter with replicas. Run it and choose Step: one takes the like, and gossip passes it on.',
  dag: 'likes',
  arguments: { like: { photo: 'storm' } },
  functionFiles: ['add-like.js', 'count-likes.js'],
  body: {
    consistency: 'lww',
    nodes: [
      { id: 'like', function: 'addLike' },
      { id: 'total', function: 'countLikes' },
    ],
    edges: [{ from: 'like', to: 'total', parameter: 'photo' }],
    layout: { like: { x: 0, y: 0 }, total: { x: COLUMN, y: 0 } },
  },
  keyFamilies: ['likes:'],
  entries: () => Promise.resolve([]),
  counter: LIKES,
};
