/** `/api/v1/examples`: the DAGs that ship with the server. */
import {
  type Example,
  type ExampleInstalled,
  exampleInstalled,
  exampleList,
} from '@stormglass/contract';
import { type ApiResult, type Client, type RequestOptions, segmentOf } from '../http/client.ts';
import { mapResult } from '../http/results.ts';

export const listExamples = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly Example[]>> =>
  client
    .request('GET', '/api/v1/examples', { ...options, schema: exampleList })
    .then((result) => mapResult(result, (list) => list.examples));

/** Registers the example's functions, DAG and data. `restoreKeys` also overwrites changed keys. */
export const installExample = (
  client: Client,
  id: string,
  body: { readonly restoreKeys?: boolean } = {},
  options?: RequestOptions,
): Promise<ApiResult<ExampleInstalled>> =>
  client.request('POST', `/api/v1/examples/${segmentOf(id)}/install`, {
    ...options,
    schema: exampleInstalled,
    body,
  });
