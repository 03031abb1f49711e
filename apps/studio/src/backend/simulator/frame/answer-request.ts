/**
 * Passes a request to the simulator, with the page's host for users' code.
 */
import { defineFunction, PageFunctions } from '@stormglass/functions/page';
import { playExperiment } from '@stormglass/simulator';
import type { WorkerRequest } from '../messages.ts';

const code = { defineFunction, PageFunctions };

/** Rejects with an error that names the cause. */
export function answerRequest(
  request: WorkerRequest,
  _onProgress: (value: unknown) => void,
): Promise<unknown> {
  return playExperiment(request.experiment, code, request.options);
}
