/** Validates the JSON text of a link or file as an experiment. */
import { experiment, type Experiment } from '@stormglass/contract/lab';

/** A failure's `reason` is a whole message for the user. */
export type Opened =
  | { readonly ok: true; readonly value: Experiment }
  | { readonly ok: false; readonly reason: string };

const REASON_LENGTH_MAX = 300;

export const refuse = (reason: string): Opened => ({
  ok: false,
  reason: reason.slice(0, REASON_LENGTH_MAX),
});

/** @param subject begins each message: "This link", or a file's name */
export function parseExperiment(text: string, subject: string): Opened {
  if (text.trim() === '') return refuse(`${subject} is empty.`);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    return refuse(`${subject} is not valid JSON: ${error instanceof Error ? error.message : ''}`);
  }
  if (typeof json !== 'object' || json === null || !('stormglass' in json))
    return refuse(`${subject} holds no experiment: the field "stormglass" is missing.`);
  if (typeof json.stormglass === 'number' && json.stormglass > 1)
    return refuse(`${subject} has format ${json.stormglass}. It needs a newer Stormglass.`);
  const parsed = experiment.safeParse(json, {
    error: ({ input }) => (input === undefined ? 'it is missing' : undefined),
  });
  if (parsed.success) return { ok: true, value: parsed.data };
  const [issue] = parsed.error.issues;
  return refuse(`${subject} has an error in ${issue?.path.join('.')}: ${issue?.message}`);
}
