import * as z from 'zod';

export const order = z.object({
  id: z.string().regex(/^[\w-]{1,64}$/u),
  email: z.email(),
  items: z.array(z.object({ sku: z.string().min(1), quantity: z.int().positive() })).min(1),
});
