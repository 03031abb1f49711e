/**
 * Bodies of `/api/v1/sign-in` and `/api/v1/me`.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { mePatch } from './people.ts';
import { accessRoles, tokenRoles } from './roles.ts';

export const signInBody = z.strictObject({
  /** A code, the part of an invitation's or a personal link behind `#`, or a token. */
  secret: z.string(),
  name: z.string().max(100).optional(),
  /** Together with an invitation: signs in as the person of this link, even after their `until`. */
  personalLink: z.string().optional(),
});

const personalLinkDetail = z.object({
  /** `<address>/join#<secret>`. The secret works at every address of the server. */
  link: z.string(),
});
export type PersonalLinkDetail = z.infer<typeof personalLinkDetail>;

export const personDetail = z.object({
  person: z.string(),
  name: z.string(),
  role: z.enum(accessRoles),
  /** The space of requests that name none: `main` for the owner, `class` for Follow, else the own one. */
  space: z.string(),
  /** When the sign-in expires (ISO 8601); null if the request had no cookie. */
  until: z.string().nullable(),
  /** For a named token, whose name is `name`. `role` is then `follow` for `read`, and otherwise `edit`. */
  tokenRole: z.enum(tokenRoles).optional(),
});
export type PersonDetail = z.infer<typeof personDetail>;

export const getPersonRoute = route('GET', '/me', personDetail);
export const changeMyNameRoute = route('PATCH', '/me', personDetail, mePatch);
export const signOutRoute = route('DELETE', '/me');
export const getPersonalLinkRoute = route('PUT', '/me/link', personalLinkDetail);
export const revokePersonalLinkRoute = route('DELETE', '/me/link');
export const signInRoute = route('POST', '/sign-in', personDetail, signInBody);
