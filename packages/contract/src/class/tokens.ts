/**
 * Named tokens: credentials for the space `main`, each with a role (docs/operating/access.md#named-tokens).
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { givenTime } from '../values/given-time.ts';
import { tokenRoles } from './roles.ts';

const tokenBody = z.strictObject({
  name: z
    .string()
    .trim()
    .regex(
      /^[\p{L}\p{N}_][\p{L}\p{M}\p{N}_ .@+-]{0,63}$/u,
      'expected up to 64 letters, digits, spaces and _ . @ + -, beginning with a letter or a digit',
    ),
  role: z.enum(tokenRoles),
  /** By default it never expires. */
  expiresAt: givenTime.optional(),
});
export type TokenBody = z.input<typeof tokenBody>;

/** Times are in ISO 8601. */
const tokenDetail = z.object({
  name: z.string(),
  role: z.enum(tokenRoles),
  createdAt: z.string(),
  expiresAt: z.string().optional(),
  /** Up to a minute behind. Absent if it was never used. */
  lastUsedAt: z.string().optional(),
});
export type TokenDetail = z.infer<typeof tokenDetail>;

export const tokenCreated = tokenDetail.extend({ secret: z.string() });
export type TokenCreated = z.infer<typeof tokenCreated>;

const tokenList = z.object({ tokens: z.array(tokenDetail) });

export const listTokensRoute = route('GET', '/tokens', tokenList);
export const createTokenRoute = route('POST', '/tokens', tokenCreated, tokenBody);
export const deleteTokenRoute = route('DELETE', '/tokens/{name}');
