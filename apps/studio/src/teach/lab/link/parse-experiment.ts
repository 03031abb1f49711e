/** Validates the JSON text of a link or file as an experiment. */
import { experiment, type Experiment, whyUnplayable } from '@stormglass/contract/lab';
import { parseJsonText } from '@stormglass/core';
import { migrateExperiment } from '@stormglass/migrations';

/** A failure's `reason` is a whole message for the user. */
export type Opened =
  | { readonly ok: true; readonly value: Experiment }
  | { readonly ok: false; readonly reason: string };

/** Deeper values would overflow the stack when they are copied to the simulator. */
const DEPTH_MAX = 1_000;
const REASON_LENGTH_MAX = 300;

export const refuse = (reason: string): Opened => ({
  ok: false,
  reason: reason.slice(0, REASON_LENGTH_MAX),
});

/** @param subject begins each message: "This link", or a file's name */
export function parseExperiment(text: string, subject: string): Opened {
  const read = parseJsonText(text, DEPTH_MAX);
  if (!read.ok) return refuse(`${subject} ${read.reason}`);
  const json = read.value;
  if (typeof json !== 'object' || json === null || !('stormglass' in json))
    return refuse(`${subject} holds no experiment: the field "stormglass" is missing.`);
  if (typeof json.stormglass === 'number' && json.stormglass > 2)
    return refuse(`${subject} has format ${json.stormglass}. It needs a newer Stormglass.`);
  const parsed = experiment.safeParse(migrateExperiment(json), {
    error: ({ input }) => (input === undefined ? 'it is missing' : undefined),
  });
  if (parsed.success) {
    const { functions, dag, dags } = parsed.data;
    const refusal = whyUnplayable(functions, [dag, ...dags]);
    return refusal === undefined ? { ok: true, value: parsed.data } : refuse(refusal);
  }
  const [issue] = parsed.error.issues;
  return refuse(`${subject} has an error in ${issue?.path.join('.')}: ${issue?.message}`);
}
