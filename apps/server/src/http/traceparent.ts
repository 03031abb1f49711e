/**
 * The header of W3C Trace Context, by which a run continues its caller's OpenTelemetry trace.
 */
import type { BoundRequest } from '@stormglass/control';
import { type Result, succeed } from '@stormglass/core';

/** Later versions may add fields behind these four. */
const TRACEPARENT = /^[\da-f]{2}-[\da-f]{32}-[\da-f]{16}-[\da-f]{2}(?=-|$)/u;

/** A header of another form is ignored, as the standard asks. */
export const traceparentOf = (header: string | readonly string[] | undefined): string | undefined =>
  typeof header === 'string' ? TRACEPARENT.exec(header)?.[0] : undefined;

export const traceparentHeader = {
  name: 'traceparent',
  description: 'W3C Trace Context: the run’s OpenTelemetry spans continue this trace.',
};

/** Lets the run continue the OpenTelemetry trace that the request's header `traceparent` names. */
export function inTraceOf(
  header: string | readonly string[] | undefined,
  bound: Result<BoundRequest>,
): Result<BoundRequest> {
  const traceparent = traceparentOf(header);
  return traceparent === undefined || !bound.ok ? bound : succeed({ ...bound.value, traceparent });
}
