import type { InvocationId } from '@stormglass/core';

/** Abbreviates a run's id to its end, where ids of the same moment differ. */
export const shortId = (invocation: InvocationId): string =>
  invocation.length <= 10 ? invocation : `…${invocation.slice(-8)}`;
