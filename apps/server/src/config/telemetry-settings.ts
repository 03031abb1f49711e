/**
 * OpenTelemetry's standard variables. The SDK itself reads those for headers, certificates, compression
 * and the resource.
 */

export interface TelemetrySettings {
  /** The collector's address for traces. */
  readonly url: string;
  readonly protocol: string;
  readonly sampler: string;
  readonly samplerArgument: string | undefined;
  readonly delayMs: string | undefined;
  readonly batchSpansMax: string | undefined;
  readonly queueSpansMax: string | undefined;
  readonly exportTimeoutMs: string | undefined;
  /** The member of a cluster that exports. A single server is known by its process. */
  readonly machine?: string;
}

/** `undefined` if no traces are to be exported. A wrong value stops no start, as OpenTelemetry asks. */
export function readTelemetrySettings(variables: NodeJS.ProcessEnv): TelemetrySettings | undefined {
  const of = (name: string): string | undefined => variables[`OTEL_${name}`];
  const base = of('EXPORTER_OTLP_ENDPOINT');
  const url =
    of('EXPORTER_OTLP_TRACES_ENDPOINT') ?? (base && `${base.replace(/\/$/u, '')}/v1/traces`);
  const isOff = of('SDK_DISABLED')?.toLowerCase() === 'true' || of('TRACES_EXPORTER') === 'none';
  if (url === undefined || isOff) return undefined;
  return {
    url,
    protocol:
      of('EXPORTER_OTLP_TRACES_PROTOCOL') ?? of('EXPORTER_OTLP_PROTOCOL') ?? 'http/protobuf',
    sampler: of('TRACES_SAMPLER') ?? 'parentbased_always_on',
    samplerArgument: of('TRACES_SAMPLER_ARG'),
    delayMs: of('BSP_SCHEDULE_DELAY'),
    batchSpansMax: of('BSP_MAX_EXPORT_BATCH_SIZE'),
    queueSpansMax: of('BSP_MAX_QUEUE_SIZE'),
    exportTimeoutMs: of('BSP_EXPORT_TIMEOUT'),
  };
}
