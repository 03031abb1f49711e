/** Health checks and metrics. */
import {
  getHealthRoute,
  getMetricsRoute,
  getReadinessRoute,
  type Readiness,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import { type ApiResult, type Client, ignoredBody, type RequestOptions } from '../http/client.ts';

const text = { safeParse: (body: unknown) => ({ success: true as const, data: String(body) }) };

/** Succeeds if the server process answers. */
export const getHealth = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  send(client, { ...getHealthRoute, answer: ignoredBody }, [], options);

/** Fails with `unavailable` while the server cannot run functions. */
export const getReadiness: Call<[], Readiness> = call(getReadinessRoute);

/** Metrics in Prometheus' text format. */
export const getMetrics = (client: Client, options?: RequestOptions): Promise<ApiResult<string>> =>
  send(client, { ...getMetricsRoute, answer: text }, [], options);
