/**
 * Bodies of `/api/v1/invitations`, and the facts that the join page gets before somebody signs in.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { givenTime } from '../values/given-time.ts';
import { invitedRole } from './people.ts';
import { accessRoles, tokenRoles } from './roles.ts';
import { signInBody } from './sign-in.ts';

/** The most invited people on one server. */
export const PEOPLE_MAX = 2_000;

const invitationPatch = z.strictObject({
  title: z.string().trim().max(100).optional(),
  /** When the invitation and its sign-ins end (ISO 8601). Default: in four hours. */
  until: givenTime.optional(),
  /** Default 200. */
  peopleMax: z.number().int().min(1).max(PEOPLE_MAX).optional(),
  /** From the owner: until the class closes, all spaces may run code although there is no jail. */
  allowsUnjailedCode: z.literal(true).optional(),
});
export type InvitationPatch = z.infer<typeof invitationPatch>;

const invitationBody = invitationPatch.extend({ role: invitedRole });
export type InvitationBody = z.infer<typeof invitationBody>;

export const invitationDetail = z.object({
  id: z.string(),
  /** Such as `KELP-4802`. An invitation to Present has only a link. */
  code: z.string().optional(),
  /** `<address>/join#<secret>`, with the first of the class's addresses. */
  link: z.string(),
  until: z.string(),
  peopleMax: z.number(),
  role: invitedRole,
  title: z.string().optional(),
  /** How many places are taken. */
  people: z.number(),
});
export type InvitationDetail = z.infer<typeof invitationDetail>;

const invitationList = z.array(invitationDetail);

const signInOptions = z.object({
  hasInvitations: z.boolean(),
  /** True if `npm run class` started the server, else absent. */
  isStartedForClass: z.boolean().optional(),
});
export type SignInOptions = z.infer<typeof signInOptions>;

const signInPreviewBody = signInBody.omit({ name: true });

const signInPreview = z.object({
  role: z.enum(accessRoles),
  title: z.string().optional(),
  /** The name of the person who invites. Absent for the owner's secrets. */
  by: z.string().optional(),
  /** How many people have joined the class. */
  people: z.number(),
  /** A bird's name that nobody in the class has. Absent for the owner's secrets. */
  name: z.string().optional(),
  /** True if the cookie belongs to somebody in the class: `name` is then that person's. */
  /** For a named token, whose name is `name`. */
  tokenRole: z.enum(tokenRoles).optional(),
  isOwnName: z.boolean().optional(),
  /** True if the secret gives the cookie's holder neither a higher role nor more time. */
  isSignedIn: z.boolean().optional(),
  /** True if the secret is a personal link. */
  isPersonal: z.boolean().optional(),
});
export type SignInPreview = z.infer<typeof signInPreview>;

export const listInvitationsRoute = route('GET', '/invitations', invitationList);
export const createInvitationRoute = route(
  'POST',
  '/invitations',
  invitationDetail,
  invitationBody,
);
export const changeInvitationRoute = route(
  'PATCH',
  '/invitations/{id}',
  invitationDetail,
  invitationPatch,
);
export const endInvitationRoute = route('DELETE', '/invitations/{id}');
export const getSignInOptionsRoute = route('GET', '/sign-in', signInOptions);
export const previewSignInRoute = route(
  'POST',
  '/sign-in/preview',
  signInPreview,
  signInPreviewBody,
);
