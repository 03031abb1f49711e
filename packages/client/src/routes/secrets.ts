/** `/api/v1/outbound-hosts` and `/api/v1/secrets`: where functions may send requests, and with what. */
import {
  outboundHostList,
  type SecretBody,
  type SecretDetail,
  secretDetail,
  secretList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
  spacePath,
} from '../http/client.ts';
import { mapResult } from '../http/results.ts';

const HOSTS = '/api/v1/outbound-hosts';
const path = (name: string) => `/api/v1/secrets/${segmentOf(name)}`;

/** A space's own, by default the client's. Every space but `main` may also call those of `class`. */
export const getOutboundHosts = (
  client: Client,
  { space, ...options }: RequestOptions & { readonly space?: string } = {},
): Promise<ApiResult<readonly string[]>> =>
  client
    .request('GET', space === undefined ? HOSTS : `${spacePath(space)}/outbound-hosts`, {
      ...options,
      schema: outboundHostList,
    })
    .then((result) => mapResult(result, (list) => list.hosts));

/** Replaces the list, and resolves with it as it is stored. Only the owner may. */
export const putOutboundHosts = (
  client: Client,
  hosts: readonly string[],
  options?: RequestOptions,
): Promise<ApiResult<readonly string[]>> =>
  client
    .request('PUT', HOSTS, { ...options, schema: outboundHostList, body: { hosts } })
    .then((result) => mapResult(result, (list) => list.hosts));

/** By name, without their values. */
export const listSecrets = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly SecretDetail[]>> =>
  client
    .request('GET', '/api/v1/secrets', { ...options, schema: secretList })
    .then((result) => mapResult(result, (list) => list.secrets));

export const getSecret = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<SecretDetail>> =>
  client.request('GET', path(name), { ...options, schema: secretDetail });

/** Creates or replaces a secret. When this resolves, every machine uses the new value. */
export const putSecret = (
  client: Client,
  name: string,
  body: SecretBody,
  options?: RequestOptions,
): Promise<ApiResult<SecretDetail>> =>
  client.request('PUT', path(name), { ...options, schema: secretDetail, body });

export const deleteSecret = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(name), { ...options, schema: ignoredBody });
