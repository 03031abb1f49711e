/** Finds the example from which a DAG was installed. */
import type { Example } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';

/** An example is installed under its own name, a copy with a number after it. */
export const exampleOf = (dag: DagName, examples: readonly Example[]): Example | undefined =>
  examples.find((example) => example.dag === dag.replace(/-\d+$/u, ''));
