/** Lets the real simulator answer in the test's process, where a page has its closed frame. */
import { playResult, searchResult, verdict } from '@stormglass/contract/lab';
import { fail, type Result, succeed } from '@stormglass/core';
import { afterAll, beforeAll, vi } from 'vitest';
import type * as z from 'zod';
import type { RequestControls } from '../ask-worker.ts';
import { answerRequest } from '../frame/answer-request.ts';
import type { WorkerRequest } from '../messages.ts';
import { simulator } from '../simulator.ts';

async function answer<Value>(
  request: WorkerRequest,
  schema: z.ZodType<Value>,
  { signal = new AbortController().signal, onProgress }: RequestControls<Value> = {},
): Promise<Result<Value>> {
  const received = (value: unknown) => schema.parse(JSON.parse(JSON.stringify(value)));
  try {
    signal.throwIfAborted();
    const report = (progress: unknown) => onProgress?.(received(progress));
    return succeed(received(await answerRequest(structuredClone(request), signal, report)));
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    return fail({ type: signal.aborted ? 'cancelled' : 'invalid-request', detail });
  }
}

/** Holds for the tests of the file that calls it. */
export function simulateInProcess(): void {
  beforeAll(() => {
    vi.spyOn(simulator, 'prepare').mockReturnValue();
    vi.spyOn(simulator, 'play').mockImplementation((experiment, options = {}) =>
      answer({ type: 'play', experiment, options }, playResult),
    );
    vi.spyOn(simulator, 'replay').mockImplementation((experiment, options) =>
      simulator.play(experiment, options),
    );
    vi.spyOn(simulator, 'judge').mockImplementation((experiment) =>
      answer({ type: 'judge', experiment }, verdict),
    );
    vi.spyOn(simulator, 'search').mockImplementation((experiment, options = {}, controls) =>
      answer({ type: 'search', experiment, options }, searchResult, controls),
    );
  });
  afterAll(() => void vi.restoreAllMocks());
}
