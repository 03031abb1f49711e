/**
 * Passes a request to the simulator, with the page's host for users' code.
 */
import { defineFunction, loadRule, PageFunctions } from '@stormglass/functions/page';
import { judgeSchedule, playExperiment, searchExperiment } from '@stormglass/lab';
import type { WorkerRequest } from '../messages.ts';

const PROGRESS_INTERVAL_MS = 250;

const code = { defineFunction, loadRule, PageFunctions };

/** Rejects with an error that names the cause. */
export function answerRequest(
  request: WorkerRequest,
  signal: AbortSignal,
  onProgress: (value: unknown) => void,
): Promise<unknown> {
  if (request.type === 'play') return playExperiment(request.experiment, code, request.options);
  if (request.type === 'judge')
    return judgeSchedule(request.experiment, code).then(({ verdict }) => verdict);
  let reportedAtMs = performance.now();
  return searchExperiment(request.experiment, code, request.options, (result, isFirstFind) => {
    signal.throwIfAborted();
    if (!isFirstFind && performance.now() - reportedAtMs < PROGRESS_INTERVAL_MS) return;
    reportedAtMs = performance.now();
    onProgress(result());
  });
}
