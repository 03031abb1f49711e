/**
 * `structuredClone`. What crosses to the worker and back is copied by the algorithm of the standard,
 * the one that V8 has: so a value is cloned by going there and back.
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
  // The copy has the bytes; who gives a buffer away has it no longer.
  for (const given of options?.transfer ?? []) {
    if (given instanceof ArrayBuffer) given.transfer();
  }
  return copy;
}

provide({ structuredClone });
