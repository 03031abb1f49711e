/**
 * The place of a run in its trace. Ids follow from the invocation's id, and samplers decide by ids, so the
 * machine that has a run knows what the controller will export for it.
 */
import { hash } from 'node:crypto';
import {
  type Context,
  defaultTextMapGetter,
  ROOT_CONTEXT,
  SpanKind,
  trace,
} from '@opentelemetry/api';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import {
  type IdGenerator,
  ParentBasedSampler,
  RandomIdGenerator,
  type Sampler,
  SamplingDecision,
  TraceIdRatioBasedSampler,
} from '@opentelemetry/sdk-trace';
import type { InvocationId } from '@stormglass/core';
import type { TelemetrySettings } from '../../config/telemetry-settings.ts';

const propagator = new W3CTraceContextPropagator();

export const callerOf = (traceparent: string | undefined): Context =>
  propagator.extract(ROOT_CONTEXT, { traceparent }, defaultTextMapGetter);

function idsOf(invocation: InvocationId): { readonly traceId: string; readonly spanId: string } {
  const digits = hash('sha256', invocation);
  return { traceId: digits.slice(0, 32), spanId: digits.slice(32, 48) };
}

/** Gives the span of a run its ids, and other spans random ones. */
export class RunIds implements IdGenerator {
  readonly #random = new RandomIdGenerator();
  #ids: ReturnType<typeof idsOf> | undefined;

  forRun<T>(invocation: InvocationId, startSpan: () => T): T {
    this.#ids = idsOf(invocation);
    try {
      return startSpan();
    } finally {
      this.#ids = undefined;
    }
  }

  generateTraceId(): string {
    return this.#ids?.traceId ?? this.#random.generateTraceId();
  }

  generateSpanId(): string {
    return this.#ids?.spanId ?? this.#random.generateSpanId();
  }
}

/** `undefined` if the settings name no standard sampler. */
export function samplerOf({
  sampler,
  samplerArgument = '1',
}: TelemetrySettings): Sampler | undefined {
  const name = sampler.replace(/^parentbased_/u, '');
  const ratio = new Map([
    ['always_on', 1],
    ['always_off', 0],
    ['traceidratio', Number(samplerArgument)],
  ]).get(name);
  if (ratio === undefined || !(ratio >= 0 && ratio <= 1)) return undefined;
  const root = new TraceIdRatioBasedSampler(ratio);
  return name === sampler ? root : new ParentBasedSampler({ root });
}

/** The header that names the run's span as the parent, and whether that span is exported. */
export function contextOfRun(
  sampler: Sampler,
  invocation: InvocationId,
  ofCaller: string | undefined,
): { readonly traceparent: string; readonly isSampled: boolean } {
  const caller = callerOf(ofCaller);
  const own = idsOf(invocation);
  const traceId = trace.getSpanContext(caller)?.traceId ?? own.traceId;
  const { decision } = sampler.shouldSample(caller, traceId, '', SpanKind.SERVER, {}, []);
  const isSampled = decision === SamplingDecision.RECORD_AND_SAMPLED;
  return { traceparent: `00-${traceId}-${own.spanId}-${isSampled ? '01' : '00'}`, isSampled };
}
