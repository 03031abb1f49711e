/**
 * Bodies of `/api/v1/sign-in` and `/api/v1/me`.
 */
import * as z from 'zod';

export const signInBody = z.strictObject({
  /** The token of the server. */
  secret: z.string(),
  name: z.string().max(100).optional(),
});

export const personDetail = z.object({
  person: z.string(),
  name: z.string(),
  role: z.literal('owner'),
  space: z.string(),
  /** When the cookie expires (ISO 8601); null if the request had no cookie. */
  until: z.string().nullable(),
});
export type PersonDetail = z.infer<typeof personDetail>;
