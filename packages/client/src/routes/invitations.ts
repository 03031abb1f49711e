/** `/api/v1/invitations`, and what a page may know before it signs in. */
import {
  changeInvitationRoute,
  createInvitationRoute,
  endInvitationRoute,
  getSignInOptionsRoute,
  type InvitationBody,
  type InvitationDetail,
  type InvitationPatch,
  listInvitationsRoute,
  previewSignInRoute,
  type SignInOptions,
  type SignInPreview,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const createInvitation: Call<[body: InvitationBody], InvitationDetail> =
  call(createInvitationRoute);

export const listInvitations: Call<[], readonly InvitationDetail[]> = call(listInvitationsRoute);

export const changeInvitation: Call<[id: string, body: InvitationPatch], InvitationDetail> =
  call(changeInvitationRoute);

/** With `people`, also signs out everybody who came with the invitation. */
export const endInvitation = (
  client: Client,
  id: string,
  { people = false }: { readonly people?: boolean } = {},
  options?: RequestOptions,
): Promise<ApiResult<undefined>> => send(client, endInvitationRoute, [id], options, { people });

export const getSignInOptions: Call<[], SignInOptions> = call(getSignInOptionsRoute);

/** Fails as signing in would, but takes no place. */
export const previewSignIn = (
  client: Client,
  secret: string,
  options?: RequestOptions,
): Promise<ApiResult<SignInPreview>> =>
  send(client, previewSignInRoute, [], { ...options, body: { secret } });
