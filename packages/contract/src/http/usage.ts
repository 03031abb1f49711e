/**
 * The keys and bytes below a prefix (docs/reference/http.md#usage).
 */
import * as z from 'zod';
import { route } from './route.ts';

/** `bytes` is the sum of the sizes that the list of keys shows. */
const amounts = { keys: z.number(), bytes: z.number() };

const keyUsage = z.object({
  ...amounts,
  /** Each up to the next `:` or `/`, the largest first. A key without one is a group of its own. */
  groups: z.array(z.object({ prefix: z.string(), ...amounts })),
  /** The number of smaller groups that are left out. The totals have them. */
  omitted: z.number().optional(),
  /** Counting has taken too long. Pass it as `?cursor=` to count the further keys, and add those up. */
  cursor: z.string().optional(),
});
export type KeyUsage = z.infer<typeof keyUsage>;

export const getUsageRoute = route('GET', '/usage', keyUsage);
