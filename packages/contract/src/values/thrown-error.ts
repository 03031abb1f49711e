/**
 * The schema of an error that a function threw, checked against core's `ThrownError`.
 */
import * as z from 'zod';
import type { ThrownError } from '@stormglass/core';
import { nested } from './compiled-schema.ts';

export const thrownError: z.ZodType<ThrownError> = z.object({
  name: z.string(),
  message: z.string(),
  stack: z.string(),
  file: z.string().optional(),
  line: z.number().optional(),
  column: z.number().optional(),
  code: z.string().optional(),
  cause: nested(() => thrownError).optional(),
  errors: z.array(nested(() => thrownError)).optional(),
});
