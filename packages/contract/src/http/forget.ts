/**
 * Forgetting keys with their past, and runs (docs/operating/forgetting.md).
 */
import * as z from 'zod';
import { isKey, KEY_LENGTH_MAX } from '@stormglass/core';

const NAMES_MAX = 10_000;

const keyText = (empty: string) =>
  z
    .string()
    .min(1, empty)
    .max(KEY_LENGTH_MAX)
    .refine((text) => text === '' || isKey(text), 'expected well-formed text');

export const forgetBody = z
  .strictObject({
    keys: z.array(keyText('expected a key')).max(NAMES_MAX).optional(),
    prefixes: z
      .array(keyText('expected a prefix; an empty one would forget everything'))
      .max(100)
      .optional(),
    invocations: z.array(z.string().min(1).max(100)).max(NAMES_MAX).optional(),
    dryRun: z.boolean().optional(),
  })
  .refine(
    ({ keys = [], prefixes = [], invocations = [] }) =>
      keys.length + prefixes.length + invocations.length > 0,
    'expected something in "keys", "prefixes" or "invocations"',
  );
export type ForgetBody = z.input<typeof forgetBody>;

export const forgotten = z.object({
  /** The keys that had a value or a past. */
  keys: z.number(),
  invocations: z.number(),
  /** Runs that have not ended. They stay, with their families. */
  unfinished: z.array(z.string()),
  /** Sentences on what may be missing, such as untraced runs. */
  warnings: z.array(z.string()).optional(),
});
export type Forgotten = z.infer<typeof forgotten>;
