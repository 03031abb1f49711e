/**
 * The waits of a run, with their answers (docs/guides/waits.md#answers).
 */
import * as z from 'zod';
import { openWait } from '../values/open-wait.ts';
import { route } from './route.ts';

/** The nodes behind a wait, in the order in which they would run, provided that none fails. */
const consequence = z.object({
  runs: z.array(z.string()),
  /** These depend on a result that is not there yet. */
  mayRun: z.array(z.string()),
  skips: z.array(z.string()),
});
export type WaitConsequence = z.infer<typeof consequence>;

const waitAnswer = consequence.extend({
  /** `Yes`, `No`, or a string that a condition compares with. */
  label: z.string(),
  /** The `value` of the resume that gives this answer. */
  value: z.unknown(),
});
export type WaitAnswer = z.infer<typeof waitAnswer>;

const answerableWait = openWait.extend({
  /** Without `answer`, empty unless one boolean or one text decides all conditions behind the wait. */
  answers: z.array(waitAnswer),
  /**
   * `answer` is the label of the one that a timeout counts as. `outcome` is `takes-edge` if the wait has an
   * edge for it, `fails` if the wait then fails, and absent if its result is `null`.
   */
  onTimeout: consequence.extend({ outcome: z.string().optional() }),
  /** As from `cloud.resumeUrl`. Only for a caller who may resume the run. */
  link: z.string().optional(),
});
export type AnswerableWait = z.infer<typeof answerableWait>;

const endedWait = z.object({
  node: z.string(),
  /** The run of the family in which it has ended. */
  invocation: z.string(),
  by: z.enum(['request', 'link', 'timeout', 'cancellation']),
  /** The named token that has resumed the wait, or cancelled the run. */
  actor: z.string().optional(),
  /** The run that has called `cloud.resume`. */
  caller: z.string().optional(),
  /** ISO 8601. */
  at: z.string().optional(),
  /** The JSON text of its result, cut like a node's. */
  result: z.string().optional(),
  /** The label of the answer that this result gives. */
  answer: z.string().optional(),
});
export type EndedWait = z.infer<typeof endedWait>;

const invocationWaits = z.object({
  /** The first hundred. */
  open: z.array(answerableWait),
  /** The last hundred of this run and the earlier ones of its family, as far as they are traced. */
  ended: z.array(endedWait),
});
export type InvocationWaits = z.infer<typeof invocationWaits>;

export const getWaitsRoute = route('GET', '/invocations/{id}/waits', invocationWaits);
