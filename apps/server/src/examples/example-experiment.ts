/**
 * Turns an example into an experiment for the Lab, with the sources and keys that the server installs.
 */
import { readFile } from 'node:fs/promises';
import { experiment, type Experiment } from '@stormglass/contract/lab';
import { type ExampleDefinition, functionName } from './example-definition.ts';

export async function exampleExperiment(example: ExampleDefinition): Promise<Experiment> {
  const functions = example.functionFiles.map(async (file) => ({
    name: functionName(file),
    source: await readFile(new URL(`${example.id}/${file}`, import.meta.url), 'utf8'),
  }));
  return experiment.parse({
    stormglass: 1,
    title: example.title,
    dag: { ...example.body, name: example.dag },
    functions: await Promise.all(functions),
    arguments: example.arguments,
    data: (await example.entries()).map(([key, value]) => ({ key, value })),
  });
}
