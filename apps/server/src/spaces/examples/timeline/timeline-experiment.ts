/**
 * The Timeline example as an experiment for the Lab: Ben posts while Cleo and Dan read, and only the cache
 * on Dan's worker has Ben's old list.
 */
import type { Experiment } from '@stormglass/contract/lab';
import { exampleExperiment } from '../example-experiment.ts';
import { timeline } from './timeline.ts';

const RULE = `export default ({ read }) =>
  same(read.cleo['posts:ben'],
       read.dan['posts:ben'])
`;

export async function timelineExperiment(): Promise<Experiment> {
  return {
    ...(await exampleExperiment(timeline)),
    caches: { w2: ['posts:ben'] },
    placement: { phone: 'w1', reply: 'w1', cleo: 'w1', laptop: 'w2', dan: 'w2', compare: 'w2' },
    writes: [{ key: 'posts:ben', value: ['ben-1-glass', 'ben-2-rain-by-noon'] }],
    grain: 'call',
    rule: { title: 'cleo and dan see the same posts of ben', source: RULE },
    view: { key: 'posts:ben' },
  };
}
