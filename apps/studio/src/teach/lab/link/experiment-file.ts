/** Saves and opens an experiment as a JSON file. */
import type { Experiment } from '@stormglass/contract/lab';
import { readTextFile } from '../../../base/ui/read-text-file.ts';
import { saveFile } from '../../../base/ui/save-file.ts';
import { type Opened, parseExperiment, refuse } from './parse-experiment.ts';

export function saveExperimentFile(
  experiment: Experiment,
  name = `${experiment.dag.name}.lab.json`,
): void {
  const text = `${JSON.stringify(experiment, undefined, 2)}\n`;
  saveFile(name, text, 'application/json');
}

export async function readExperimentFile(file: File): Promise<Opened> {
  const read = await readTextFile(file);
  return read.ok ? parseExperiment(read.text, file.name) : refuse(`${file.name} ${read.reason}`);
}
