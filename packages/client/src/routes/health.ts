/** Health checks and metrics. */
import { type Readiness, readiness } from '@stormglass/contract';
import { type ApiResult, type Client, ignoredBody, type RequestOptions } from '../http/client.ts';

const text = { safeParse: (body: unknown) => ({ success: true as const, data: String(body) }) };

/** Succeeds if the server process answers. */
export const getHealth = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('GET', '/healthz', { ...options, schema: ignoredBody });

/** Fails with `unavailable` while the server cannot run functions. */
export const getReadiness = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<Readiness>> =>
  client.request('GET', '/readyz', { ...options, schema: readiness });

/** Metrics in Prometheus' text format. */
export const getMetrics = (client: Client, options?: RequestOptions): Promise<ApiResult<string>> =>
  client.request('GET', '/metrics', { ...options, schema: text });
