/** `/api/v1/outbound-hosts` and `/api/v1/secrets`: where functions may send requests, and with what. */
import {
  deleteSecretRoute,
  getOutboundHostsRoute,
  getSecretRoute,
  listSecretsRoute,
  type OutboundHostList,
  putOutboundHostsRoute,
  putSecretRoute,
  type SecretBody,
  type SecretDetail,
} from '@stormglass/contract';
import { type Call, call, callForField, inSpace, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { mapResult } from '../http/results.ts';

type ListOptions = RequestOptions & { readonly space?: string };

/** A space's own, by default the client's. Every space but `main` may also call those of `class`. */
export const getOutboundHostList = (
  client: Client,
  { space, ...options }: ListOptions = {},
): Promise<ApiResult<OutboundHostList>> =>
  send(
    client,
    space === undefined ? getOutboundHostsRoute : inSpace(getOutboundHostsRoute, space),
    [],
    options,
  );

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
  send(client, putOutboundHostsRoute, [], { ...options, body: { hosts, harmless } }).then(
    (result) => mapResult(result, (list) => list.hosts),
  );

/** By name, without their values. */
export const listSecrets: Call<[], readonly SecretDetail[]> = callForField(
  listSecretsRoute,
  'secrets',
);

export const getSecret: Call<[name: string], SecretDetail> = call(getSecretRoute);

/** Creates or replaces a secret. When this resolves, every machine uses the new value. */
export const putSecret: Call<[name: string, body: SecretBody], SecretDetail> = call(putSecretRoute);

export const deleteSecret: Call<[name: string], undefined> = call(deleteSecretRoute);
