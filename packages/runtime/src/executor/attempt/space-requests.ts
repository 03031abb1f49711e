/**
 * Confines a call's `cloud` requests to its space. The space comes from the invocation, so no key that a
 * function constructs can reach another space.
 */
import {
  type Failure,
  type Key,
  lengthOfStart,
  qualify,
  SPACE_LIMITS,
  spaceFull,
  type SpaceId,
} from '@stormglass/core';
import type { CloudRequest } from '../../ports/function-host.ts';

/** Returns the same request if no key changes. */
export function qualifyRequest(space: SpaceId | undefined, request: CloudRequest): CloudRequest {
  if (request.type === 'get') {
    if (request.keys.every((key) => qualify(space, key) === key)) return request;
    return { ...request, keys: request.keys.map((key) => qualify(space, key)) };
  }
  if (!('key' in request)) return request;
  const key = qualify(space, request.key);
  return key === request.key ? request : { ...request, key };
}

/** An attempt may delete every key of a full space and then fill it again. */
const WRITTEN_KEYS_MAX = 2 * SPACE_LIMITS.keys;

/** The size of an attempt's writes to one key, in characters. */
interface Written {
  readonly length: number;
  /** Map field or set element → its share of `length`. Merging it again replaces that share. */
  readonly parts: Map<string, number>;
}

/**
 * Stops an attempt whose writes alone could not fit into a space, before they fill the worker's memory.
 * Storage enforces the exact limits at the commit.
 */
export class WriteBudget {
  readonly #written = new Map<Key, Written>();
  #length = 0;

  /** Charges a request to the budget. A refused request is not charged. */
  take(request: CloudRequest): Failure | undefined {
    if (request.type === 'start' || request.type === 'resume') {
      const length = request.type === 'start' ? lengthOfStart(request) : request.value.length;
      const total = this.#length + length;
      if (total > SPACE_LIMITS.bytes) return spaceFull('bytes');
      this.#length = total;
    }
    if (!('key' in request) || request.type === 'siblings') return undefined;
    const known = this.#written.get(request.key);
    if (known === undefined && this.#written.size >= WRITTEN_KEYS_MAX) return spaceFull('keys');
    const kept = request.type === 'merge' ? known : undefined;
    const parts = kept?.parts ?? new Map<string, number>();
    const merged = partsOf(request);
    let length = request.type === 'put' ? request.value.length : (kept?.length ?? 0);
    for (const [part, partLength] of merged) length += partLength - (parts.get(part) ?? 0);
    const total = this.#length - (known?.length ?? 0) + length;
    if (total > SPACE_LIMITS.bytes) return spaceFull('bytes');
    for (const [part, partLength] of merged) parts.set(part, partLength);
    this.#written.set(request.key, { length, parts });
    this.#length = total;
    return undefined;
  }
}

function partsOf(request: CloudRequest): Written['parts'] {
  const operand = request.type === 'merge' ? request.operand : undefined;
  if (operand?.kind === 'set')
    return new Map(operand.elements.map((element) => [element, element.length]));
  if (operand?.kind !== 'map') return new Map();
  return new Map(operand.fields.map(([name, value]) => [name, name.length + value.length]));
}
