/**
 * `structuredClone` as a round trip to the host: crossing the boundary applies the standard's
 * algorithm.
 */
import { DOMException } from './web-exception.ts';
import { callService, provide } from './web-support.ts';

interface CloneOptions {
  readonly transfer?: Iterable<unknown>;
}

function structuredClone(value: unknown, options?: CloneOptions): unknown {
  let copy: unknown;
  try {
    copy = callService('copy', value);
  } catch (error) {
    const isRefused = error instanceof TypeError && error.message.endsWith('could not be cloned.');
    throw isRefused ? new DOMException(error.message, 'DataCloneError') : error;
  }
  // Detach transferred buffers; the copy already has their bytes.
  for (const input of options?.transfer ?? []) {
    if (input instanceof ArrayBuffer) input.transfer();
  }
  return copy;
}

provide({ structuredClone });
