/**
 * `structuredClone` as a round trip to the host: crossing the boundary applies the standard's
 * algorithm.
 */
import { door, provide } from './web-door.ts';
import { DOMException } from './web-exception.ts';

interface CloneOptions {
  readonly transfer?: Iterable<unknown>;
}

function structuredClone(value: unknown, options?: CloneOptions): unknown {
  let copy: unknown;
  try {
    copy = door('copy', value);
  } catch (error) {
    const isRefused = error instanceof TypeError && error.message.endsWith('could not be cloned.');
    throw isRefused ? new DOMException(error.message, 'DataCloneError') : error;
  }
  // Detach transferred buffers; the copy already has their bytes.
  for (const given of options?.transfer ?? []) {
    if (given instanceof ArrayBuffer) given.transfer();
  }
  return copy;
}

provide({ structuredClone });
