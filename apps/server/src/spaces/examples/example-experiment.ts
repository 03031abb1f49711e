/**
 * Turns an example into an experiment for the Lab, with the sources and keys that the server installs.
 */
import { experiment, type Experiment } from '@stormglass/contract/lab';
import type { ExampleDefinition } from './example-definition.ts';
import { sourcesOf } from './example-sources.ts';

export async function exampleExperiment(example: ExampleDefinition): Promise<Experiment> {
  return experiment.parse({
    stormglass: 1,
    title: example.title,
    dag: { ...example.body, name: example.dag },
    dags: Object.entries(example.subDags ?? {}).map(([name, body]) => ({ ...body, name })),
    functions: [...sourcesOf(example)].map(([name, source]) => ({ name, source })),
    arguments: example.arguments,
    data: (await example.entries()).map(([key, value]) => ({ key, value })),
  });
}
