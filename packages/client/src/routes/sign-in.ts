/** Sign-in for pages, which exchange a code or the token for a cookie. */
import {
  getPersonalLinkRoute,
  getPersonRoute,
  type PersonalLinkDetail,
  type PersonDetail,
  revokePersonalLinkRoute,
  signInRoute,
  signOutRoute,
} from '@stormglass/contract';
import { type Call, call } from '../http/calls.ts';

/** The person that the token or cookie identifies. Fails with `unauthorized`. */
export const getPerson: Call<[], PersonDetail> = call(getPersonRoute);

/** Fails with `wrong-secret`, `class-full`, `invitation-over` or `too-many-tries`. */
export const signIn: Call<
  [body: { readonly secret: string; readonly name?: string; readonly personalLink?: string }],
  PersonDetail
> = call(signInRoute);

export const signOut: Call<[], undefined> = call(signOutRoute);

/** The link with which an invited person comes back on another device. It is made at the first call. */
export const getPersonalLink: Call<[], PersonalLinkDetail> = call(getPersonalLinkRoute);

export const revokePersonalLink: Call<[], undefined> = call(revokePersonalLinkRoute);
