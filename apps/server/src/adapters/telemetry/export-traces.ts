/**
 * Sends the spans of runs to an OpenTelemetry collector. This module is loaded only if one is named.
 */
import { hostname } from 'node:os';
import { ExportResultCode } from '@opentelemetry/core';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import {
  defaultResource,
  detectResources,
  envDetector,
  resourceFromAttributes,
} from '@opentelemetry/resources';
import { BatchSpanProcessor, type SpanExporter, TracerProvider } from '@opentelemetry/sdk-trace';
import { ENDPOINT_ANSWERED } from '@stormglass/control';
import type { Logger } from 'pino';
import { type Cluster, eventOriginMs } from '../cluster/cluster.ts';
import { releaseOf } from '../cluster/release.ts';
import type { TelemetrySettings } from '../../config/telemetry-settings.ts';
import { RunIds, samplerOf } from './run-context.ts';
import { type IsScheduled, RunSpans } from './run-spans.ts';

/** Spans that wait for the collector. Further ones are dropped, so that no run waits. */
const QUEUE_SPANS_DEFAULT = 20_000;
const BATCH_SPANS_DEFAULT = 512;
const EXPORT_TIMEOUT_MS_DEFAULT = 30_000;
const DELAY_MS_DEFAULT = 1_000;
/** A collector that hangs must not hold up the server's stop. */
const CLOSE_MS_MAX = 2_000;
const EXPORTERS = new Map([
  ['http/protobuf', ProtobufExporter],
  ['http/json', JsonExporter],
]);

const countOf = (text: string | undefined, otherwise: number): number =>
  Number.isSafeInteger(Number(text)) && Number(text) > 0 ? Number(text) : otherwise;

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
            'the OpenTelemetry collector does not accept spans: check OTEL_EXPORTER_OTLP_ENDPOINT',
          );
        isFailing = hasFailed;
        onResult(result);
      }),
    shutdown: () => exporter.shutdown(),
  };
}

function makeProvider(
  settings: TelemetrySettings,
  logger: Logger,
  idGenerator: RunIds,
): TracerProvider | string {
  const { url, protocol } = settings;
  const Exporter = EXPORTERS.get(protocol);
  const sampler = samplerOf(settings);
  if (!/^https?:\/\//iu.test(url) || !URL.canParse(url))
    return 'OTEL_EXPORTER_OTLP_ENDPOINT is not an address such as http://localhost:4318';
  if (Exporter === undefined)
    return `OTEL_EXPORTER_OTLP_PROTOCOL is ${protocol}, not http/protobuf or http/json`;
  if (sampler === undefined)
    return 'OTEL_TRACES_SAMPLER is not a standard sampler, or OTEL_TRACES_SAMPLER_ARG is not a number from 0 to 1';
  const maxQueueSize = countOf(settings.queueSpansMax, QUEUE_SPANS_DEFAULT);
  const processor = new BatchSpanProcessor({
    exporter: warningOnce(new Exporter({ url }), logger),
    maxQueueSize,
    maxExportBatchSize: Math.min(
      maxQueueSize,
      countOf(settings.batchSpansMax, BATCH_SPANS_DEFAULT),
    ),
    exportTimeoutMillis: countOf(settings.exportTimeoutMs, EXPORT_TIMEOUT_MS_DEFAULT),
    scheduledDelayMillis: Number(settings.delayMs) || DELAY_MS_DEFAULT,
  });
  const service = {
    'service.name': 'stormglass',
    'service.version': releaseOf(),
    'service.instance.id': `${hostname()}/${settings.machine ?? process.pid}`,
  };
  const resource = defaultResource()
    .merge(resourceFromAttributes(service))
    .merge(detectResources({ detectors: [envDetector] }));
  return new TracerProvider({ resource, sampler, idGenerator, spanProcessors: [processor] });
}

/** Exports the runs of all spaces until the returned function is called, which sends the last spans. */
export function exportTraces(
  settings: TelemetrySettings,
  cluster: Cluster,
  logger: Logger,
  isScheduled: IsScheduled,
): () => Promise<void> {
  const { router, whenLogged, machines } = cluster;
  const ids = new RunIds();
  const provider = makeProvider(settings, logger, ids);
  if (typeof provider === 'string') {
    logger.error(`${provider}, so no traces are exported`);
    return () => Promise.resolve();
  }
  const originMs = (): number => eventOriginMs(cluster);
  const spans = new RunSpans(provider.getTracer('stormglass'), originMs, ids, isScheduled);
  const stopListening = router.onAppend(spans.add);
  const stopWatching = router.watch(() => true);
  const stopServing = machines.calls.serve(ENDPOINT_ANSWERED, (facts) => {
    spans.addAnswer(facts);
    return null;
  });
  return async () => {
    await whenLogged();
    stopListening();
    stopWatching();
    stopServing();
    spans.close();
    const timeUp = new Promise((resolve) => void setTimeout(resolve, CLOSE_MS_MAX).unref());
    // The exporter has logged a failure already.
    await Promise.race([provider.shutdown().catch(() => undefined), timeUp]);
  };
}
