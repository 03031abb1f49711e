/** The addresses of the studio's screens. */
import type { DagName, InvocationId } from '@stormglass/core';

export const dagAddress = (dag: DagName): string => `/d/${encodeURIComponent(dag)}`;

export const runAddress = (dag: DagName, invocation: InvocationId): string =>
  `${dagAddress(dag)}/r/${encodeURIComponent(invocation)}`;
