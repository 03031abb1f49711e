/** Bundles: a DAG or a whole space as one JSON document, and bringing one in. */
import {
  bundle,
  type Bundle,
  type BundleBody,
  bundleImported,
  type BundleImported,
} from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** All functions, DAGs and triggers of the space, and the names of its secrets. With `data`, its keys too. */
export const getBundle = (
  client: Client,
  { data = false }: { readonly data?: boolean } = {},
  options?: RequestOptions,
): Promise<ApiResult<Bundle>> =>
  client.request('GET', `/api/v1/bundle${data ? '?data=true' : ''}`, {
    ...options,
    schema: bundle,
  });

/** One DAG with its functions, and the arguments of its newest run. */
export const getDagBundle = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<Bundle>> =>
  client.request('GET', `/api/v1/dags/${encodeURIComponent(name)}/bundle`, {
    ...options,
    schema: bundle,
  });

/** Brings in a bundle, all or nothing. */
export const importBundle = (
  client: Client,
  body: BundleBody,
  options?: RequestOptions,
): Promise<ApiResult<BundleImported>> =>
  client.request('POST', '/api/v1/bundles', { ...options, schema: bundleImported, body });

/** The answer that {@link importBundle} would give. Changes nothing. */
export const previewBundle = (
  client: Client,
  body: BundleBody,
  options?: RequestOptions,
): Promise<ApiResult<BundleImported>> =>
  client.request('POST', '/api/v1/bundles?dryRun=true', {
    ...options,
    schema: bundleImported,
    body,
  });

/** Rolls back the last deploy of the space, or of `project`, all or nothing. */
export function rollBack(
  client: Client,
  { project, ...options }: RequestOptions & { readonly project?: string } = {},
): Promise<ApiResult<BundleImported>> {
  const query = project === undefined ? '' : `?project=${encodeURIComponent(project)}`;
  const path = `/api/v1/bundles/rollback${query}`;
  return client.request('POST', path, { ...options, schema: bundleImported });
}
