/** The arguments of a recorded run, as an experiment has them. Pure. */
import type { InvocationStatus } from '@stormglass/contract';
import { type Experiment, experiment as experimentSchema } from '@stormglass/contract/lab';

/** A run's arguments by node, for a function too. */
export const inputsOfRun = (run: InvocationStatus): Experiment['arguments'] =>
  experimentSchema.shape.arguments.parse(
    run.dag === undefined ? { [run.function ?? '']: run.arguments ?? {} } : run.arguments,
  );
