/**
 * The Timeline example as an experiment for the Lab: Ben posts while Cleo and Dan read, and only the cache
 * on Dan's worker has Ben's old list.
 */
import { readFile } from 'node:fs/promises';
import { experiment, type Experiment } from '@stormglass/contract/lab';
import { functionName } from '../example-definition.ts';
import { timeline } from './timeline.ts';

const RULE = `export default ({ read }) =>
  same(read.cleo['posts:ben'],
       read.dan['posts:ben'])
`;

export async function timelineExperiment(): Promise<Experiment> {
  const functions = timeline.functionFiles.map(async (file) => ({
    name: functionName(file),
    source: await readFile(new URL(file, import.meta.url), 'utf8'),
  }));
  return experiment.parse({
    stormglass: 1,
    title: timeline.title,
    dag: { ...timeline.body, name: timeline.dag },
    functions: await Promise.all(functions),
    arguments: timeline.arguments,
    level: 'causal',
    data: (await timeline.entries()).map(([key, value]) => ({ key, value })),
    caches: { w2: ['posts:ben'] },
    placement: { phone: 'w1', reply: 'w1', cleo: 'w1', laptop: 'w2', dan: 'w2', compare: 'w2' },
    writes: [{ key: 'posts:ben', value: ['ben-1-glass', 'ben-2-rain-by-noon'] }],
    grain: 'call',
    rule: { title: 'cleo and dan see the same posts of ben', source: RULE },
    view: { key: 'posts:ben' },
  });
}
