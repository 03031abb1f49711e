/** `/api/v1/invitations`, and what a page may know before it signs in. */
import {
  type InvitationBody,
  type InvitationDetail,
  invitationDetail,
  invitationList,
  type InvitationPatch,
  type SignInOptions,
  signInOptions,
  type SignInPreview,
  signInPreview,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';

const path = (id: string) => `/api/v1/invitations/${segmentOf(id)}`;

export const createInvitation = (
  client: Client,
  body: InvitationBody,
  options?: RequestOptions,
): Promise<ApiResult<InvitationDetail>> =>
  client.request('POST', '/api/v1/invitations', { ...options, schema: invitationDetail, body });

export const listInvitations = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly InvitationDetail[]>> =>
  client.request('GET', '/api/v1/invitations', { ...options, schema: invitationList });

export const changeInvitation = (
  client: Client,
  id: string,
  body: InvitationPatch,
  options?: RequestOptions,
): Promise<ApiResult<InvitationDetail>> =>
  client.request('PATCH', path(id), { ...options, schema: invitationDetail, body });

/** With `people`, also signs out everybody who came with the invitation. */
export const endInvitation = (
  client: Client,
  id: string,
  { people = false }: { readonly people?: boolean } = {},
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', `${path(id)}?people=${people}`, { ...options, schema: ignoredBody });

export const getSignInOptions = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<SignInOptions>> =>
  client.request('GET', '/api/v1/sign-in', { ...options, schema: signInOptions });

/** Fails as signing in would, but takes no place. */
export const previewSignIn = (
  client: Client,
  secret: string,
  options?: RequestOptions,
): Promise<ApiResult<SignInPreview>> =>
  client.request('POST', '/api/v1/sign-in/preview', {
    ...options,
    schema: signInPreview,
    body: { secret },
  });
