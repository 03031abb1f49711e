/**
 * Bodies of `/api/v1/triggers` (docs/guides/triggers.md).
 */
import * as z from 'zod';
import { allLevels, changeCauses, KEY_LENGTH_MAX } from '@stormglass/core';
import { route } from './route.ts';
import { declarationWarning, shownTriggerSettings, triggerSettings } from './settings.ts';

export const triggerMethods = [
  'GET',
  'POST',
  'PUT',
  'PATCH',
  'DELETE',
  'HEAD',
  'OPTIONS',
  'ANY',
] as const;

const auth = z.enum(['api-key', 'none']);
const origin = z.string().min(1).max(300);

const httpTrigger = z.strictObject({
  method: z.enum(triggerMethods),
  /** `{name}` takes one segment, and a last `{name+}` the rest of the path. */
  path: z.string().min(1).max(512),
  auth: auth.default('api-key'),
  /** Whole origins such as `https://shop.example`, or `*`. */
  cors: z.strictObject({ origins: z.union([z.array(origin).max(100), z.literal('*')]) }).optional(),
  /** A dotted path such as `request.body.id`. By default the header `Idempotency-Key`. */
  idempotencyKey: z.string().min(1).max(300).optional(),
  /** With true, all requests with one idempotency key get the same `cloud.invocation.key`. */
  stableKeys: z.boolean().optional(),
  /** With false, the history keeps neither arguments nor results of the runs. By default true. */
  keepBodies: z.boolean().optional(),
  /** A run whose response has a status of 500 or above fails, and commits nothing. By default true. */
  rollbackOn5xx: z.boolean().optional(),
  /**
   * Whether a run whose response has a status of 400 to 499 drops its writes or commits them. If absent, such
   * a run fails if it has any.
   */
  rollbackOn4xx: z.boolean().optional(),
  /** With true, the response is 202 as soon as the run is accepted. Never beside `stream`. */
  async: z.boolean().optional(),
  /**
   * With true, a generator's values and a `Response`'s stream are sent as they come (docs/guides/streams.md).
   */
  stream: z.boolean().optional(),
});
export type HttpTrigger = z.output<typeof httpTrigger>;

const EVERY_MS_MIN = 1_000;

const scheduleTrigger = z.union(
  [
    z.strictObject({ cron: z.string().max(300), timezone: z.string().max(100).optional() }),
    z.strictObject({ everyMs: z.number().int().min(EVERY_MS_MIN) }),
    z.strictObject({ at: z.string().max(100) }),
  ],
  { error: 'expected {"cron", "timezone"?}, {"everyMs"} or {"at"}' },
);
export type ScheduleTrigger = z.output<typeof scheduleTrigger>;

const keyTrigger = z.strictObject({
  /** The empty prefix watches every key. */
  prefix: z.string().max(KEY_LENGTH_MAX),
  /** With it, the trigger runs once for each change that has one of these causes. */
  on: z.array(z.enum(changeCauses)).min(1).max(changeCauses.length).optional(),
});

/** Takes the runs of one function or DAG, and of its handlers. Without either it takes all. */
const failureTrigger = z
  .strictObject({
    dag: z.string().optional(),
    function: z.string().optional(),
    /** Takes only failed runs, and not the others that need attention. */
    status: z.literal('failed').optional(),
  })
  .refine(
    (one) => one.dag === undefined || one.function === undefined,
    'expected "dag" or "function", or neither for all runs',
  );

/** Has one of `function` and `dag`, and one of `http`, `schedule`, `key` and `failure`. */
export const triggerBody = z.strictObject({
  function: z.string().optional(),
  dag: z.string().optional(),
  http: httpTrigger.optional(),
  schedule: scheduleTrigger.optional(),
  key: keyTrigger.optional(),
  failure: failureTrigger.optional(),
  /** As in an invocation: parameter → value for a function, node → parameter → value for a DAG. */
  arguments: z.record(z.string(), z.unknown()).optional(),
  consistency: z.enum(allLevels).optional(),
  ...triggerSettings,
  /** By default true. */
  enabled: z.boolean().optional(),
  // These let the body of a GET be sent back in a PUT, and are ignored.
  name: z.string().optional(),
  etag: z.string().optional(),
  url: z.string().optional(),
  nextRunAt: z.string().optional(),
  warning: z.string().optional(),
  warnings: z.array(declarationWarning).optional(),
  closed: z.array(z.string()).optional(),
});
export type TriggerBody = z.input<typeof triggerBody>;

export const triggerDetail = z.object({
  name: z.string(),
  etag: z.string(),
  function: z.string().optional(),
  dag: z.string().optional(),
  http: z
    .object({
      method: z.enum(triggerMethods),
      path: z.string(),
      auth,
      cors: z.object({ origins: z.union([z.array(z.string()), z.literal('*')]) }).optional(),
      idempotencyKey: z.string().optional(),
      stableKeys: z.boolean().optional(),
      keepBodies: z.boolean().optional(),
      rollbackOn5xx: z.boolean().optional(),
      rollbackOn4xx: z.boolean().optional(),
      async: z.boolean().optional(),
      stream: z.boolean().optional(),
    })
    .optional(),
  schedule: z
    .union([
      z.object({ cron: z.string(), timezone: z.string().optional() }),
      z.object({ everyMs: z.number() }),
      z.object({ at: z.string() }),
    ])
    .optional(),
  key: z.object({ prefix: z.string(), on: z.array(z.enum(changeCauses)).optional() }).optional(),
  failure: z
    .object({
      dag: z.string().optional(),
      function: z.string().optional(),
      status: z.literal('failed').optional(),
    })
    .optional(),
  arguments: z.record(z.string(), z.unknown()).optional(),
  consistency: z.enum(allLevels).optional(),
  ...shownTriggerSettings,
  enabled: z.boolean(),
  /** The address of an HTTP endpoint. Path parameters stay as `{name}`. */
  url: z.string().optional(),
  /** The next due time of an enabled schedule (ISO 8601). */
  nextRunAt: z.string().optional(),
  /** A line for each reason why the trigger may not run as meant. */
  warning: z.string().optional(),
  /** The same reasons one by one. */
  warnings: z.array(declarationWarning).optional(),
  /** The ports that the endpoint's caller cannot fill, as `node.port`. */
  closed: z.array(z.string()).optional(),
});
export type TriggerDetail = z.infer<typeof triggerDetail>;

const triggerList = z.object({ triggers: z.array(triggerDetail) });

export const listTriggersRoute = route('GET', '/triggers', triggerList);
export const getTriggerRoute = route('GET', '/triggers/{name}', triggerDetail);
export const putTriggerRoute = route('PUT', '/triggers/{name}', triggerDetail, triggerBody);
export const deleteTriggerRoute = route('DELETE', '/triggers/{name}');
