/**
 * Confines the `cloud` requests of a call to its space. The space comes from the invocation, so no key that
 * a function makes up reaches another.
 */
import {
  type Failure,
  hasSpacePrefix,
  type Key,
  qualify,
  SPACE_LIMITS,
  spaceFull,
  type SpaceId,
} from '@stormglass/core';
import type { CloudRequest } from '../ports/function-host.ts';

/** Returns the same request if no key changes. */
export function qualifyRequest(space: SpaceId | undefined, request: CloudRequest): CloudRequest {
  if (request.type === 'get') {
    if (space === undefined && !request.keys.some(hasSpacePrefix)) return request;
    return { ...request, keys: request.keys.map((key) => qualify(space, key)) };
  }
  if (!('key' in request)) return request;
  const key = qualify(space, request.key);
  return key === request.key ? request : { ...request, key };
}

/** An attempt may delete every key of a full space and then fill it anew. */
const WRITTEN_KEYS_MAX = 2 * SPACE_LIMITS.keys;

/**
 * Stops an attempt whose writes alone could not fit into a space, before they fill the worker's memory.
 * Storage enforces the exact limits at the commit.
 */
export class WriteBudget {
  /** Key → characters of its last put, or of all its merges. */
  readonly #lengths = new Map<Key, number>();
  #length = 0;

  /** Charges a request to the budget. A refused request is not charged. */
  take(request: CloudRequest): Failure | undefined {
    if (!('key' in request) || request.type === 'siblings') return undefined;
    const known = this.#lengths.get(request.key);
    if (known === undefined && this.#lengths.size >= WRITTEN_KEYS_MAX) return spaceFull('keys');
    const before = known ?? 0;
    const after = lengthAfter(request, before);
    if (this.#length - before + after > SPACE_LIMITS.bytes) return spaceFull('bytes');
    this.#lengths.set(request.key, after);
    this.#length += after - before;
    return undefined;
  }
}

function lengthAfter(request: CloudRequest, before: number): number {
  if (request.type === 'put') return request.value.length;
  if (request.type !== 'merge') return 0;
  const { operand } = request;
  if (operand.kind !== 'set' && operand.kind !== 'map') return before;
  const texts = operand.kind === 'set' ? operand.elements : operand.fields.flat();
  return texts.reduce((sum, text) => sum + text.length, before);
}
