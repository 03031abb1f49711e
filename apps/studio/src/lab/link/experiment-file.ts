/** Saves and opens an experiment as a JSON file. */
import type { Experiment } from '@stormglass/contract/lab';
import { readTextFile } from '../../ui/read-text-file.ts';
import { type Opened, parseExperiment, refuse } from './parse-experiment.ts';

/** Some browsers read the data only after the user has chosen a folder. */
const KEEP_URL_MS = 60_000;

export function saveExperimentFile(
  experiment: Experiment,
  name = `${experiment.dag.name}.lab.json`,
): void {
  const text = `${JSON.stringify(experiment, undefined, 2)}\n`;
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_URL_MS);
}

export async function readExperimentFile(file: File): Promise<Opened> {
  const read = await readTextFile(file);
  return read.ok ? parseExperiment(read.text, file.name) : refuse(`${file.name} ${read.reason}`);
}
