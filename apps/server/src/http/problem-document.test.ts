import { expect, test } from 'vitest';
import * as z from 'zod';
import { schemaProblem } from './problem-document.ts';

test('a number that is too large is not described as a long text, although a query gives it as text', () => {
  const query = z.object({ limit: z.coerce.number().max(200), name: z.string().max(2) });
  const input = { limit: '500', name: '500' };
  expect(schemaProblem(query.safeParse(input).error, input, 'query').errors).toEqual([
    { field: '/limit', message: 'Too big: expected number to be <=200, got "500"' },
    { field: '/name', message: 'has 3 characters, and the limit is 2' },
  ]);
});
