/** Sign-in for pages, which exchange a code or the token for a cookie. */
import {
  type PersonalLinkDetail,
  personalLinkDetail,
  type PersonDetail,
  personDetail,
} from '@stormglass/contract';
import { type ApiResult, type Client, ignoredBody, type RequestOptions } from '../http/client.ts';

/** The person that the token or cookie identifies. Fails with `unauthorized`. */
export const getPerson = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<PersonDetail>> =>
  client.request('GET', '/api/v1/me', { ...options, schema: personDetail });

/** Fails with `wrong-secret`, `class-full`, `invitation-over` or `too-many-tries`. */
export const signIn = (
  client: Client,
  body: { readonly secret: string; readonly name?: string; readonly personalLink?: string },
  options?: RequestOptions,
): Promise<ApiResult<PersonDetail>> =>
  client.request('POST', '/api/v1/sign-in', { ...options, schema: personDetail, body });

export const signOut = (client: Client, options?: RequestOptions): Promise<ApiResult<undefined>> =>
  client.request('DELETE', '/api/v1/me', { ...options, schema: ignoredBody });

/** The link with which an invited person comes back on another device. It is made at the first call. */
export const getPersonalLink = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<PersonalLinkDetail>> =>
  client.request('PUT', '/api/v1/me/link', { ...options, schema: personalLinkDetail });

export const revokePersonalLink = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', '/api/v1/me/link', { ...options, schema: ignoredBody });
