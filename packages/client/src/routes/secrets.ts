/** `/api/v1/outbound-hosts` and `/api/v1/secrets`: where functions may send requests, and with what. */
import {
  type OutboundHostList,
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

type ListOptions = RequestOptions & { readonly space?: string };

/** A space's own, by default the client's. Every space but `main` may also call those of `class`. */
export const getOutboundHostList = (
  client: Client,
  { space, ...options }: ListOptions = {},
): Promise<ApiResult<OutboundHostList>> =>
  client.request('GET', space === undefined ? HOSTS : `${spacePath(space)}/outbound-hosts`, {
    ...options,
    schema: outboundHostList,
  });

/** Like {@link getOutboundHostList}, without the flags. */
export const getOutboundHosts = (
  client: Client,
  options?: ListOptions,
): Promise<ApiResult<readonly string[]>> =>
  getOutboundHostList(client, options).then((result) => mapResult(result, (list) => list.hosts));

/**
 * Replaces the list, and resolves with it as it is stored. Only the owner may. Without `harmless`, each host
 * keeps that flag.
 */
export const putOutboundHosts = (
  client: Client,
  hosts: readonly string[],
  {
    harmless,
    ...options
  }: RequestOptions & { readonly harmless?: readonly string[] | undefined } = {},
): Promise<ApiResult<readonly string[]>> =>
  client
    .request('PUT', HOSTS, { ...options, schema: outboundHostList, body: { hosts, harmless } })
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
