/**
 * The calls for data that only the controller's catalog has.
 */
import * as z from 'zod';
import { QUESTION_TIMEOUT_MS, topic } from './topic.ts';

/** To the controller. Answered with the id that each name resolves to, or `null` for an unknown name. */
export const FIND_FORMER_NAMES = topic({
  name: 'catalog.former-names',
  request: z.array(z.object({ kind: z.enum(['dag', 'function']), name: z.string() })),
  answer: z.array(z.string().nullable()),
  timeoutMs: QUESTION_TIMEOUT_MS,
});
