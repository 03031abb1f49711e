/**
 * Bodies of `/api/v1/people` and of `PATCH /api/v1/me`.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { accessRoles } from './roles.ts';

/** Only the token and the link that `npm run class` prints make an owner. */
export const invitedRole = z.enum(accessRoles).exclude(['owner']);
export type InvitedRole = z.infer<typeof invitedRole>;

const personName = z.string().trim().min(1).max(100);

export const mePatch = z.strictObject({ name: personName });

const personPatch = z.strictObject({
  role: invitedRole.optional(),
  name: personName.optional(),
});
export type PersonPatch = z.infer<typeof personPatch>;

export const personSummary = z.object({
  id: z.string(),
  name: z.string(),
  role: z.enum(accessRoles),
  space: z.string(),
  /** `away`: none of the person's live streams follows the class. */
  status: z.enum(['with', 'aside', 'away']),
  step: z.number().optional(),
  /** Absent if the person has not been here since the server started. */
  awaySeconds: z.number().optional(),
});
export type PersonSummary = z.infer<typeof personSummary>;

const personList = z.array(personSummary);

export const listPeopleRoute = route('GET', '/people', personList);
export const changePersonRoute = route('PATCH', '/people/{id}', personSummary, personPatch);
export const removePersonRoute = route('DELETE', '/people/{id}');
