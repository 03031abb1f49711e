/**
 * Message schema of early values: the values of locked keys that the next holder may read before they are
 * durable (docs/internals/commits.md#hot-keys).
 */
import * as z from 'zod';
import {
  type Capsule,
  type Dependencies,
  encodedBytes,
  type InvocationId,
  type Key,
  versionOf,
} from '@stormglass/core';
import { EARLY_BYTES_MAX } from '../../limits.ts';
import { capsule } from './capsule.ts';

export interface EarlyValue {
  /** The key's whole value. */
  readonly capsule: Capsule;
  /** The run that has written it. */
  readonly invocation: InvocationId;
}

export type EarlyValues = ReadonlyMap<Key, EarlyValue>;

export const earlyValues: z.ZodType<EarlyValues> = z.map(
  z.string(),
  z.object({ capsule, invocation: z.string() }),
);

/**
 * Whether the values may be read early. Only registers qualify, because a write to another lattice is not the
 * key's whole value. Each write also needs a dot, since without one it could have the same version as another
 * write.
 */
export function mayBeReadEarly(values: EarlyValues): boolean {
  let bytes = 0;
  for (const { capsule: value } of values.values()) {
    if (value.kind !== 'register' || value.writes.some(({ counter }) => counter === undefined))
      return false;
    bytes += encodedBytes(value);
  }
  return bytes <= EARLY_BYTES_MAX;
}

export const versionsOfEarly = (values: EarlyValues | undefined): Dependencies =>
  new Map(Array.from(values ?? [], ([key, value]) => [key, versionOf(value.capsule)]));
