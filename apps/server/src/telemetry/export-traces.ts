/**
 * Sends the spans of runs to an OpenTelemetry collector. This module is loaded only if one is named.
 */
import { ExportResultCode } from '@opentelemetry/core';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import {
  defaultResource,
  detectResources,
  envDetector,
  resourceFromAttributes,
} from '@opentelemetry/resources';
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  type Sampler,
  type SpanExporter,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import type { Logger } from 'pino';
import type { Cluster } from '../cluster/cluster.ts';
import type { TelemetrySettings } from '../config/telemetry-settings.ts';
import { RunSpans } from './run-spans.ts';

/** Spans that wait for the collector. Further ones are dropped, so that no run waits. */
const QUEUE_SPANS_MAX = 20_000;
const DELAY_MS_DEFAULT = 1_000;
/** A collector that hangs must not hold up the server's stop. */
const CLOSE_MS_MAX = 2_000;
const EXPORTERS = new Map([
  ['http/protobuf', ProtobufExporter],
  ['http/json', JsonExporter],
]);

function samplerOf({ sampler, samplerArgument = '1' }: TelemetrySettings): Sampler | undefined {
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

/** Logs when exports begin to fail, and not each failure. */
function warningOnce(exporter: SpanExporter, logger: Logger): SpanExporter {
  let isFailing = false;
  return {
    export: (spans, onResult) =>
      exporter.export(spans, (result) => {
        const hasFailed = result.code === ExportResultCode.FAILED;
        if (hasFailed && !isFailing)
          logger.warn(
            { reason: result.error?.message },
            'the OpenTelemetry collector takes no spans: check OTEL_EXPORTER_OTLP_ENDPOINT',
          );
        isFailing = hasFailed;
        onResult(result);
      }),
    shutdown: () => exporter.shutdown(),
  };
}

function makeProvider(settings: TelemetrySettings, logger: Logger): TracerProvider | string {
  const { url, protocol } = settings;
  const Exporter = EXPORTERS.get(protocol);
  const sampler = samplerOf(settings);
  if (!/^https?:\/\//iu.test(url) || !URL.canParse(url))
    return 'OTEL_EXPORTER_OTLP_ENDPOINT is no address such as http://localhost:4318';
  if (Exporter === undefined)
    return `OTEL_EXPORTER_OTLP_PROTOCOL is ${protocol}, and not http/protobuf or http/json`;
  if (sampler === undefined)
    return 'OTEL_TRACES_SAMPLER is no standard sampler, or OTEL_TRACES_SAMPLER_ARG no number from 0 to 1';
  const processor = new BatchSpanProcessor({
    exporter: warningOnce(new Exporter({ url }), logger),
    maxQueueSize: QUEUE_SPANS_MAX,
    scheduledDelayMillis: Number(settings.delayMs) || DELAY_MS_DEFAULT,
  });
  const resource = defaultResource()
    .merge(resourceFromAttributes({ 'service.name': 'stormglass' }))
    .merge(detectResources({ detectors: [envDetector] }));
  return new TracerProvider({ resource, sampler, spanProcessors: [processor] });
}

/** Exports the runs of all spaces until the returned function is called, which sends the last spans. */
export function exportTraces(
  settings: TelemetrySettings,
  { router, startedAtMs, whenLogged }: Cluster,
  logger: Logger,
): () => Promise<void> {
  const provider = makeProvider(settings, logger);
  if (typeof provider === 'string') {
    logger.error(`${provider}, so no traces are exported`);
    return () => Promise.resolve();
  }
  const spans = new RunSpans(provider.getTracer('stormglass'), startedAtMs);
  const stopListening = router.onAppend(spans.add);
  return async () => {
    await whenLogged();
    stopListening();
    spans.close();
    const timeUp = new Promise((resolve) => void setTimeout(resolve, CLOSE_MS_MAX).unref());
    // The exporter has logged a failure already.
    await Promise.race([provider.shutdown().catch(() => undefined), timeUp]);
  };
}
