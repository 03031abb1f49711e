/**
 * The Likes example as an experiment for the Lab: three concurrent likes, each at another replica.
 */
import type { Experiment } from '@stormglass/contract/lab';
import { exampleExperiment } from '../example-experiment.ts';
import { LIKES, likes } from './likes.ts';

export async function likesExperiment(): Promise<Experiment> {
  const { key, start, replicas } = LIKES;
  const alone = await exampleExperiment(likes);
  // The others only like. With three readers a search could not try every order.
  const another = { function: 'addLike', arguments: { addLike: { photo: 'storm' } } };
  return {
    ...alone,
    level: 'lww',
    workers: ['w1', 'w2', 'w3'],
    storages: ['s1', 's2', 's3'],
    replicas: [{ key, count: replicas }],
    data: [{ key, kind: 'counter', value: start }],
    // A cold cache would make the owner collect, which leaves gossip little to tell.
    caches: { w1: [key], w2: [key], w3: [key] },
    placement: { like: 'w1', total: 'w1' },
    runs: [
      { ...another, name: 'ben', placement: { addLike: 'w2' } },
      { ...another, name: 'cleo', placement: { addLike: 'w3' } },
    ],
    grain: 'call',
    rule: {
      title: 'no like is lost',
      source: `export default ({ keys }) => keys['${key}'] === ${start + 3}\n`,
    },
    view: { key },
  };
}
