/**
 * Each machine's part in the traces of its runs: the header of their `fetch`, and the facts of the HTTP
 * request, which are in no event. This module is loaded only if a collector is named.
 */
import { type Answered, ENDPOINT_ANSWERED } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import type { Cluster } from '../cluster/cluster.ts';
import type { TelemetrySettings } from '../../config/telemetry-settings.ts';
import { contextOfRun, samplerOf } from './run-context.ts';

export interface MachineTracing {
  /** The header for a `fetch` of a run that is in progress on this machine. */
  readonly traceparentOf: (invocation: InvocationId) => string | undefined;
  /** An HTTP endpoint has answered with the result of a run. `traceparent` is the caller's. */
  readonly onAnswered: (facts: Answered, traceparent: string | undefined) => void;
}

/** `undefined` if the sampler is unusable, which the exporter logs. */
export function traceOnMachine(
  settings: TelemetrySettings,
  { client, machines }: Pick<Cluster, 'client' | 'machines'>,
): MachineTracing | undefined {
  const sampler = samplerOf(settings);
  if (sampler === undefined) return undefined;
  const toController = (facts: Answered): void => {
    const controller = machines.controller();
    if (controller !== undefined) machines.calls.notify(controller, ENDPOINT_ANSWERED, facts);
  };
  return {
    traceparentOf: (invocation) => {
      const run = client.tracingOf(invocation);
      // A run without events has no span, so its requests continue the caller's.
      if (run?.trace !== true) return run?.traceparent;
      return contextOfRun(sampler, invocation, run.traceparent).traceparent;
    },
    onAnswered: (facts, traceparent) => {
      if (contextOfRun(sampler, facts.invocation, traceparent).isSampled) toController(facts);
    },
  };
}
