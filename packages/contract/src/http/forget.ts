/**
 * Forgetting keys with their past, and runs (docs/operating/forgetting.md).
 */
import * as z from 'zod';
import { isKey, KEY_LENGTH_MAX } from '@stormglass/core';
import { route } from './route.ts';

const NAMES_MAX = 10_000;

const keyText = (empty: string) =>
  z
    .string()
    .min(1, empty)
    .max(KEY_LENGTH_MAX)
    .refine((text) => text === '' || isKey(text), 'expected well-formed text');

const forgetBody = z
  .strictObject({
    keys: z.array(keyText('expected a key')).max(NAMES_MAX).optional(),
    prefixes: z
      .array(keyText('expected a prefix; an empty one would forget everything'))
      .max(100)
      .optional(),
    invocations: z.array(z.string().min(1).max(100)).max(NAMES_MAX).optional(),
    /** Whether the runs that only share a starter with the person's stay. Needed if there are any. */
    own: z.boolean().optional(),
    dryRun: z.boolean().optional(),
  })
  .refine(
    ({ keys = [], prefixes = [], invocations = [] }) =>
      keys.length + prefixes.length + invocations.length > 0,
    'expected something in "keys", "prefixes" or "invocations"',
  );
export type ForgetBody = z.input<typeof forgetBody>;

/** The runs of one DAG or function that go, or stay, for one reason. */
const runCount = z.object({
  /** Later releases add reasons. */
  reason: z.string(),
  /** Completes "Runs that …". */
  because: z.string(),
  kind: z.enum(['dag', 'function']),
  name: z.string(),
  count: z.number(),
});

const forgotten = z.object({
  /** The keys that had a value or a past. */
  keys: z.number(),
  invocations: z.number(),
  /** Runs that have not ended. They stay, with their families. */
  unfinished: z.array(z.string()),
  /**
   * Sums up to `invocations`. The reasons are `named`, `touched`, `family`, `started` and `shared-starter`.
   */
  gone: z.array(runCount).optional(),
  /**
   * Linked runs that stay. The reasons are `unfinished`, `to-do`, `shared-starter`, `starter` and `resumer`.
   */
  kept: z
    .array(runCount.extend({ invocations: z.array(z.string()), remedy: z.string() }))
    .optional(),
  /** Sentences on what may be missing, such as untraced runs. */
  warnings: z.array(z.string()).optional(),
});
export type Forgotten = z.infer<typeof forgotten>;

export const forgetKeysRoute = route('POST', '/forget', forgotten, forgetBody);
