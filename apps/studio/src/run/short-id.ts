/** A run's id where there is little room. */
import type { InvocationId } from '@stormglass/core';

/** The end of an id tells ids of one moment apart better than the beginning. */
export const shortId = (invocation: InvocationId): string =>
  invocation.length <= 10 ? invocation : `…${invocation.slice(-8)}`;
