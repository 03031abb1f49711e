/**
 * The nodes and edges of a DAG (docs/guides/flows.md): one strict schema of each for requests, and one for
 * answers.
 */
import * as z from 'zod';
import {
  type DagEdge,
  type DagNode,
  FLOW_LIMITS,
  isKey,
  KEY_LENGTH_MAX,
  NAME_PATTERN,
  ORIGIN_PATTERN,
} from '@stormglass/core';

const DAG_NODES_MAX = 2_000;
const DAG_EDGES_MAX = 10_000;

const declaredAnswer = z.union([z.literal('yes-no'), z.array(z.string())]);

const nodeOptions = {
  arguments: z.record(z.string(), z.unknown()).optional(),
  timeoutMs: z.number().optional(),
  retry: z
    .object({ maxRetries: z.number(), delayMs: z.number().optional(), when: z.string().optional() })
    .optional(),
  each: z.string().optional(),
  eachKey: z.string().optional(),
  concurrency: z.number().optional(),
  continueOnError: z.boolean().optional(),
  repeat: z
    .object({
      while: z.string(),
      max: z.number().optional(),
      into: z.string().optional(),
      waitMs: z.number().optional(),
    })
    .optional(),
  shield: z.boolean().optional(),
};
const edgeOptions = {
  when: z.string().optional(),
  value: z.string().optional(),
  required: z.boolean().optional(),
};

export const dagNode: z.ZodType<DagNode, DagNode> = z.union([
  z.object({ id: z.string(), function: z.string(), ...nodeOptions }),
  z.object({ id: z.string(), dag: z.string(), ...nodeOptions }),
  z.object({
    id: z.string(),
    wait: z.object({
      answer: declaredAnswer.optional(),
      timeoutMs: z.number().optional(),
      prompt: z.string().optional(),
      cors: z.object({ origins: z.array(z.string()) }).optional(),
    }),
    ...nodeOptions,
  }),
]);

/** An edge either carries a value to a parameter, or only orders two nodes. */
export const dagEdge: z.ZodType<DagEdge, DagEdge> = z.union([
  z.object({ from: z.string(), to: z.string(), parameter: z.string(), ...edgeOptions }),
  z.object({ from: z.string(), to: z.string(), ...edgeOptions }),
]);

const dagEdgeBody = z.strictObject({
  from: z.string(),
  to: z.string(),
  parameter: z.string().optional(),
  ...edgeOptions,
});

const wholeNumber = (min: number, max: number) => z.number().int().min(min).max(max);

export const RUN_TIMEOUT_MS_MAX = 600_000;

export const runTimeoutMs = wholeNumber(1, RUN_TIMEOUT_MS_MAX);

const waitMs = wholeNumber(0, FLOW_LIMITS.waitMsMax);

function isPlainOrKey(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || !('$ref' in value)) return true;
  return Object.keys(value).length > 1 || (typeof value.$ref === 'string' && isKey(value.$ref));
}

/** Defaults travel as MessagePack, which would rename such a field and repair such a string. */
function travelsUnchanged(value: unknown): boolean {
  if (typeof value === 'string') return value.isWellFormed();
  if (typeof value !== 'object' || value === null) return true;
  return Object.entries(value).every(
    ([name, member]) => name !== '__proto__' && name.isWellFormed() && travelsUnchanged(member),
  );
}

const defaults = z
  .record(
    z.string(),
    z.unknown().refine(isPlainOrKey, `"$ref" takes a key of 1 to ${KEY_LENGTH_MAX} characters`),
  )
  .refine(
    travelsUnchanged,
    'expected well-formed text, and no field "__proto__" (use "$ref" for those)',
  )
  .refine(
    (values) => JSON.stringify(values).length <= FLOW_LIMITS.argumentsLengthMax,
    `expected at most ${FLOW_LIMITS.argumentsLengthMax} characters of JSON (use "$ref" for more)`,
  );

const origin = z
  .string()
  .max(300)
  .regex(ORIGIN_PATTERN, 'expected an origin such as https://shop.example, or *');

const { choicesMax, choiceLengthMax } = FLOW_LIMITS;

/** A form sends a line break in another way, and a button shows no spaces at its ends. */
const isChoice = (text: string): boolean =>
  text.length <= choiceLengthMax && text.isWellFormed() && /^\S(?:[^\r\n]*\S)?$/u.test(text);

const answerBody = z
  .union([z.literal('yes-no'), z.array(z.string())], {
    error: 'expected "yes-no", or a list of choices',
  })
  .refine(
    (answer) =>
      answer === 'yes-no' ||
      (answer.length > 0 &&
        answer.length <= choicesMax &&
        new Set(answer).size === answer.length &&
        answer.every(isChoice)),
    `expected 1 to ${choicesMax} different choices, each one line of up to ${choiceLengthMax} characters without spaces at its ends`,
  );

const needsEach = (field: string) => ({
  path: [field],
  error: 'expected only together with "each"',
});

/** A single object with checks, because a union could not say which field is wrong. */
const dagNodeBody = z
  .strictObject({
    id: z.string().regex(NAME_PATTERN),
    function: z.string().optional(),
    dag: z.string().optional(),
    wait: z
      .strictObject({
        answer: answerBody.optional(),
        timeoutMs: waitMs.optional(),
        prompt: z
          .string()
          .max(FLOW_LIMITS.promptLengthMax)
          .refine(travelsUnchanged, 'expected well-formed text')
          .optional(),
        cors: z.strictObject({ origins: z.array(origin).max(100) }).optional(),
      })
      .optional(),
    arguments: defaults.optional(),
    timeoutMs: runTimeoutMs.optional(),
    retry: z
      .strictObject({
        maxRetries: wholeNumber(0, FLOW_LIMITS.retriesMax),
        delayMs: wholeNumber(0, FLOW_LIMITS.retryDelayMaxMs).optional(),
        when: z.string().optional(),
      })
      .optional(),
    each: z.string().optional(),
    eachKey: z
      .string()
      .max(200)
      .regex(
        /^(?:\.|[^.]+(?:\.[^.]+)*)$/u,
        'expected a dotted path such as "id", or "." for the item itself',
      )
      .refine(travelsUnchanged, 'expected well-formed text')
      .optional(),
    concurrency: wholeNumber(1, FLOW_LIMITS.concurrencyMax).optional(),
    continueOnError: z.boolean().optional(),
    repeat: z
      .strictObject({
        while: z.string(),
        max: wholeNumber(1, FLOW_LIMITS.roundsMax).optional(),
        into: z.string().optional(),
        waitMs: waitMs.optional(),
      })
      .optional(),
    shield: z.boolean().optional(),
  })
  .refine(
    (node) => [node.function, node.dag, node.wait].filter((one) => one !== undefined).length === 1,
    {
      path: ['function'],
      error: 'expected exactly one of "function", "dag" and "wait"',
    },
  )
  .refine((node) => node.wait === undefined || node.timeoutMs === undefined, {
    path: ['timeoutMs'],
    error: 'expected inside "wait"',
  })
  .refine((node) => node.wait === undefined || node.shield !== true, {
    path: ['shield'],
    error: 'expected on the node that acts, since a cancellation always ends a wait',
  })
  .refine((node) => node.each === undefined || node.repeat === undefined, {
    path: ['repeat'],
    error: 'expected either "each" or "repeat" (for both, move one into a sub-DAG)',
  })
  .refine((node) => node.each !== undefined || node.eachKey === undefined, needsEach('eachKey'))
  .refine(
    (node) => node.each !== undefined || node.concurrency === undefined,
    needsEach('concurrency'),
  )
  .refine(
    (node) => node.each !== undefined || node.continueOnError !== true,
    needsEach('continueOnError'),
  );

// The pipes give the lists their exact types. A pipe straight into a union would forgive unknown fields.
export const dagNodesBody = z.array(dagNodeBody).max(DAG_NODES_MAX).pipe(z.array(dagNode));
export const dagEdgesBody = z.array(dagEdgeBody).max(DAG_EDGES_MAX).pipe(z.array(dagEdge));
