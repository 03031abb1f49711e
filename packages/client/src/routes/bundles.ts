/** Bundles: a DAG or a whole space as one JSON document, and bringing one in. */
import {
  type Bundle,
  type BundleBody,
  type BundleImported,
  getBundleRoute,
  getDagBundleRoute,
  importBundleRoute,
  rollBackRoute,
} from '@stormglass/contract';
import { type Call, call, send, sendTo } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** All functions, DAGs and triggers of the space, and the names of its secrets. With `data`, its keys too. */
export const getBundle = (
  client: Client,
  { data = false }: { readonly data?: boolean } = {},
  options?: RequestOptions,
): Promise<ApiResult<Bundle>> =>
  send(client, getBundleRoute, [], options, { data: data || undefined });

/** One DAG with its functions, and the arguments of its newest run. */
export const getDagBundle: Call<[name: string], Bundle> = call(getDagBundleRoute);

/** Brings in a bundle, all or nothing. */
export const importBundle: Call<[body: BundleBody], BundleImported> = call(importBundleRoute);

/** The answer that {@link importBundle} would give. Changes nothing. */
export const previewBundle: Call<[body: BundleBody], BundleImported> = call(importBundleRoute, {
  dryRun: true,
});

/** Rolls back the last deploy of the space, or of `project`, all or nothing. */
export function rollBack(
  client: Client,
  { project, ...options }: RequestOptions & { readonly project?: string } = {},
): Promise<ApiResult<BundleImported>> {
  const query = project === undefined ? '' : `?project=${encodeURIComponent(project)}`;
  return sendTo(client, rollBackRoute, rollBackRoute.path + query, options);
}
