/**
 * Bodies of invocations and their traces (docs/reference/http.md).
 */
import * as z from 'zod';
import { allLevels, isKey, KEY_LENGTH_MAX, RUN_NAME_LENGTH_MAX, runNameOf } from '@stormglass/core';
import { runSummary } from '../events/run-summary.ts';
import { eventRecord } from '../events/runtime-event.ts';
import { openWait } from '../values/open-wait.ts';
import { versionVector } from '../values/version-vector.ts';
import { bundledFunctions } from './bundles.ts';
import { type DagBody, dagBody, dagDetail } from './dags.ts';
import { functionDetail } from './functions.ts';
import { problem } from './problem.ts';
import { mockResponse } from './recorded-response.ts';
import { route } from './route.ts';
import { heldBy } from './run-limits.ts';
import { onMismatch } from './settings.ts';

const CONCURRENT_RUNS_MAX = 8;
const MOCK_RESPONSES_MAX = 200;

/** Repeats the length limits of `isKey`, because the published schema cannot show a refinement. */
const keyText = z.string().min(1).max(KEY_LENGTH_MAX).refine(isKey, 'expected well-formed text');

const options = {
  consistency: z.enum(allLevels).optional(),
  session: z.string().optional(),
  store: keyText.optional(),
  timeoutMs: z.number().int().min(1).max(600_000).optional(),
  trace: z.enum(['full', 'off']).optional(),
  /** The trace has up to 256 KB of each node's arguments and result, in place of 2,000 characters. */
  keepResults: z.boolean().optional(),
  /** In place of the setting of the function or the DAG. */
  onMismatch,
};

/** Definitions that only this run uses, in place of the published ones of their names. */
const functionDraft = z.strictObject({ functions: bundledFunctions.optional() });
const dagDraft = functionDraft.extend({ dag: dagBody.optional() });
export type Draft = z.input<typeof functionDraft> & { dag?: DagBody | undefined };

const nodeIds = z.array(z.string()).min(1).max(2_000);

/** Takes arguments and outcomes from an earlier run. With neither list, it retries the run's family. */
const rerun = z
  .strictObject({
    invocation: z.string(),
    /** Only these nodes run, and they are the sinks. */
    only: nodeIds.optional(),
    /** These nodes and all behind them run. */
    from: nodeIds.optional(),
    /** For a retry: the new path of each node that has another one now, or `null` if it is gone. */
    renamed: z.record(z.string(), z.string().nullable()).optional(),
    /** For a retry: it is refused with `already-handled` if the run has a `supersededBy`. */
    unlessSuperseded: z.boolean().optional(),
  })
  .refine(({ only, from, renamed }) => renamed === undefined || (only ?? from) === undefined, {
    path: ['renamed'],
    error: 'expected only for a retry, so without "only" and "from"',
  })
  .refine(({ only, from }) => only === undefined || from === undefined, {
    path: ['from'],
    error: 'expected either "only" or "from"',
  });
export type Rerun = z.infer<typeof rerun>;

/** How a dry run answers the requests of its functions. */
const hold = z.strictObject({
  /** The run whose keys and recorded responses it has. By default that of `rerun`. */
  invocation: z.string().optional(),
  /** For a function, or a DAG of one node: the node of that run whose place it takes. */
  node: z.string().max(1_000).optional(),
  mockResponses: z.array(mockResponse.strict()).max(MOCK_RESPONSES_MAX).optional(),
  /** The one request that is sent: its event's `sendAs`, or `next:PATH` for that call's first held one. */
  send: z.string().max(2_000).optional(),
});
export type HoldOptions = z.infer<typeof hold>;

/** Node → parameter → value. */
export const dagInvocationBody = z.strictObject({
  arguments: z.record(z.string(), z.record(z.string(), z.unknown())).default({}),
  /** Node → parameter → the key whose value it gets. */
  references: z.record(z.string(), z.record(z.string(), z.string())).optional(),
  ...options,
  draft: dagDraft.optional(),
  /** Path → result. These calls are not made. */
  mockResults: z.record(z.string(), z.unknown()).optional(),
  rerun: rerun.optional(),
  hold: hold.optional(),
});
export type DagInvocationBody = Omit<z.input<typeof dagInvocationBody>, 'draft'> & {
  draft?: Draft | undefined;
};

const concurrentInvocationsBody = dagInvocationBody
  .omit({ rerun: true, hold: true })
  .extend({ count: z.number().int().min(2).max(CONCURRENT_RUNS_MAX).default(2) });
export type ConcurrentInvocationsBody = Omit<DagInvocationBody, 'rerun' | 'hold'> & {
  count?: number | undefined;
};

/** `refused` tells why fewer runs than `count` have started. */
const concurrentInvocations = z.object({
  invocations: z.array(z.string()),
  refused: problem.optional(),
});

/** Parameter → value. */
const functionInvocationBody = z.strictObject({
  arguments: z.record(z.string(), z.unknown()).default({}),
  /** Parameter → the key whose value it gets. */
  references: z.record(z.string(), z.string()).optional(),
  ...options,
  draft: functionDraft.optional(),
  /** Retries the family of a failed accepted run. */
  rerun: z
    .strictObject({ invocation: z.string(), unlessSuperseded: rerun.shape.unlessSuperseded })
    .optional(),
  hold: hold.optional(),
});
export type FunctionInvocationBody = z.input<typeof functionInvocationBody>;

export const invocationResult = z.object({
  invocation: z.string(),
  /** If exactly one sink has succeeded. Absent when it returned nothing. */
  result: z.unknown().optional(),
  /** With several sinks: sink → value, for those that have succeeded. */
  results: z.record(z.string(), z.unknown()).optional(),
  consistency: z.enum(allLevels),
  durationMs: z.number(),
  attempts: z.number(),
  session: z.string(),
});
export type InvocationResult = z.infer<typeof invocationResult>;

/** The 202 of `Prefer: respond-async`, of a run's first checkpoint, and of a resume. */
export const invocationAccepted = z.object({ invocation: z.string() });

/** `node` is the path of a wait, and `value` becomes its result; by default `null`. */
const resumeBody = z.strictObject({ node: z.string(), value: z.unknown().optional() });

const namedResumeBody = resumeBody.extend({
  name: z
    .union([z.string(), z.number()])
    .refine(
      (name) => runNameOf(name) !== undefined,
      `expected a string of 1 to ${RUN_NAME_LENGTH_MAX} characters, or a number of up to 15 digits`,
    ),
});

/** The marks of a run, derived from its events. Each list has the first five keys. */
const runMarks = z.object({
  /** Keys of which it got a stale version. None at `serializable`, where that only causes a restart. */
  stale: z.array(z.string()),
  /** Registers that had siblings when it read them, or after its commit. */
  siblings: z.array(z.string()),
  /** Keys that it read and then put without having seen a write; `other` is that write's run, if traced. */
  'lost-update': z.array(z.object({ key: z.string(), other: z.string().optional() })).optional(),
  /** Keys of which it missed a write of `other`, which missed one of its own. Absent without any. */
  'write-skew': z.array(z.object({ key: z.string(), other: z.string() })).optional(),
  /**
   * Keys of which it missed the write of `other`, although it read that commit's `seen`. Absent without any.
   */
  'read-skew': z
    .array(z.object({ key: z.string(), seen: z.string(), other: z.string() }))
    .optional(),
  /**
   * Hosts to which an abandoned attempt sent an unsafe request that the last did not repeat. Absent without
   * any.
   */
  'repeated-request': z
    .array(z.object({ host: z.string(), key: z.string().optional() }))
    .optional(),
  /** The lists may lack keys: the run is untraced, has not ended, or some of its events are missing. */
  incomplete: z.boolean().optional(),
});
export type RunMarks = z.infer<typeof runMarks>;

const runTotal = z.object({
  runs: z.number(),
  /** False if counting took too long; `runs` is then a lower bound. */
  exact: z.boolean(),
});
export type RunTotal = z.infer<typeof runTotal>;

export const invocationStatus = z.object({
  invocation: z.string(),
  /** The value at the `runName` of its DAG or function. */
  name: z.string().optional(),
  /** The DAG, or absent for a single function. */
  dag: z.string().optional(),
  function: z.string().optional(),
  /** The name of the trigger that started the run. */
  trigger: z.string().optional(),
  /** The run that called `cloud.start`, or that made the change for a key trigger. */
  startedBy: z.string().optional(),
  /** The failed run that this one has retried. */
  retryOf: z.string().optional(),
  /** The run that has retried this one. */
  retriedBy: z.string().optional(),
  /** The run with the same idempotency key that has done the work of this failed one. */
  supersededBy: z.string().optional(),
  /** The API key that has made the request, with the name that it had then. */
  apiKey: z.object({ id: z.string(), name: z.string() }).optional(),
  /** The run has failed and left its idempotency key unused, so a repeat of its request supersedes it. */
  mayBeSuperseded: z.boolean().optional(),
  /** The run of `onFailure` that the end of this one has started. */
  handledBy: z.string().optional(),
  /** For a run of `onFailure`: the run that has failed. */
  handles: z.string().optional(),
  /** The named token that has cancelled the run, or else has begun it as a retry. Not in lists. */
  actor: z.string().optional(),
  /** The `retry` and the `cancel` by a named token, with its time in ISO 8601. Not in lists. */
  actions: z.array(z.object({ action: z.string(), actor: z.string(), at: z.string() })).optional(),
  /** The request brought a draft. Its DAG and functions have the version 0. */
  isDraft: z.boolean().optional(),
  /** That draft as it was sent. Not in lists. */
  draft: z.record(z.string(), z.unknown()).optional(),
  /** Names that draft by its content, for the DAG's traffic. Not in lists. */
  draftId: z.string().optional(),
  /** The run had `?dryRun`, so none of its writes were committed. */
  isDryRun: z.boolean().optional(),
  /** Set for a failed or cancelled run of a function that was accepted. No other such run can be retried. */
  isAccepted: z.boolean().optional(),
  /** For an endpoint's run that has ended: whether its caller got the run's response, rather than 202. */
  wasAwaited: z.boolean().optional(),
  status: z.enum(['running', 'succeeded', 'failed', 'cancelled', 'suspended']),
  /** While the run is `suspended`. */
  waits: z.array(openWait).optional(),
  /** While a `running` run waits for one of the `limits` of its function or DAG. */
  heldBy: heldBy.optional(),
  /** The run's next segment does not begin until a hold ends. */
  onHold: z.boolean().optional(),
  /** Its last 20 moves to newer versions, oldest first. */
  moves: z
    .array(
      z.object({
        /** ISO 8601. */
        at: z.string(),
        /** The first segment that has the newer versions. */
        segment: z.number(),
        /** The versions before the move. */
        dagVersion: z.number(),
        functionVersions: z.record(z.string(), z.number()),
        /** The name of the token that has asked for it. */
        actor: z.string().optional(),
      }),
    )
    .optional(),
  /** The last fault of the platform while an accepted run is `running`, and when the pause after it ends. */
  retry: z.object({ at: z.string(), error: problem }).optional(),
  consistency: z.enum(allLevels),
  /** ISO 8601. */
  startedAt: z.string(),
  durationMs: z.number().optional(),
  /** For an accepted run, from its first checkpoint or its end on: the time until a scheduler got it. */
  queuedMs: z.number().optional(),
  /** The part of `durationMs` in which the run was suspended. */
  waitedMs: z.number().optional(),
  attempts: z.number(),
  result: z.unknown().optional(),
  results: z.record(z.string(), z.unknown()).optional(),
  /** Lists omit it. */
  session: z.string().optional(),
  error: problem.optional(),
  /** The arguments of the request. Lists omit them if they are long. */
  arguments: z.record(z.string(), z.unknown()).optional(),
  /**
   * If `arguments` has the text `"[not kept]"`: whether it stands in for a value that the history left out.
   */
  lacksArguments: z.boolean().optional(),
  /** In a list, the beginning of the JSON text that was too long. */
  argumentsPreview: z.string().optional(),
  resultPreview: z.string().optional(),
  /** With `argumentsPreview`: the first short fields of the input, of an endpoint's path, body and query. */
  inputFields: z.array(z.tuple([z.string(), z.unknown()])).optional(),
  dagVersion: z.number().optional(),
  /** Keyed by the names that the functions had at the time of the run. */
  functionVersions: z.record(z.string(), z.number()).optional(),
  /** Likewise, at any depth. Absent if the DAG has none. */
  subDagVersions: z.record(z.string(), z.number()).optional(),
  /** The number of later versions of the DAG, or single function, that differ from the one before. */
  behind: z.number().optional(),
  /** The name at the time of the run, if it differs from the current one in `dag` or `function`. */
  ranAs: z.string().optional(),
  /** The DAG or function has been deleted; its name may have been reused. */
  deleted: z.boolean().optional(),
  pinned: z.boolean().optional(),
  /** The reasons why the run needs attention, whatever its status: one for each type and host. */
  needsPerson: z
    .array(
      z.object({
        /** `repeated-request`, `missed-resume` or `lost-work`. */
        type: z.string(),
        message: z.string(),
        node: z.string(),
        /** The host of a `repeated-request`. */
        host: z.string().optional(),
        /** The id of its group, for a request that says `with=concerns`. */
        group: z.string(),
        dismissed: z.boolean().optional(),
      }),
    )
    .optional(),
  /** Somebody has taken this run out of its group. */
  dismissed: z.boolean().optional(),
  /** The id of its group, while it has failed or waits with a prompt, and nobody has settled it. */
  group: z.string().optional(),
  /** The workers of all attempts; known once the invocation has ended. */
  workers: z.array(z.string()).optional(),
  /** In a list with `?with=marks`. */
  marks: runMarks.optional(),
  /** In a list with `?with=summary`, if the history has the run's trace. */
  summary: runSummary.optional(),
});
export type InvocationStatus = z.infer<typeof invocationStatus>;

export const invocationPatch = z
  .strictObject({
    pinned: z.boolean().optional(),
    dismissed: z.boolean().optional(),
    group: z
      .string()
      .max(100)
      .optional()
      .describe('With `dismissed`: only the entry of this group.'),
  })
  .refine(({ pinned, dismissed }) => (pinned ?? dismissed) !== undefined, {
    path: ['pinned'],
    error: 'expected "pinned" or "dismissed"',
  })
  .refine(({ dismissed, group }) => group === undefined || dismissed !== undefined, {
    path: ['dismissed'],
    error: 'expected "dismissed" beside "group"',
  });

const CANCELLED_STATUSES = ['running', 'suspended', 'failed'];

export const cancellationBody = z
  .strictObject({
    ids: z.array(z.string().max(100)).optional(),
    dag: z.string().optional(),
    function: z.string().optional(),
    all: z.literal(true).optional(),
    status: z
      .string()
      .refine(
        (text) => text.split(',').every((one) => CANCELLED_STATUSES.includes(one.trim())),
        `expected one of ${CANCELLED_STATUSES.join(', ')}, or several with commas between them`,
      )
      .default('running,suspended'),
  })
  .refine(
    (body) =>
      [body.ids, body.dag, body.function, body.all].filter((one) => one !== undefined).length === 1,
    'expected exactly one of "ids", "dag", "function" and "all"',
  );
export type CancellationBody = z.input<typeof cancellationBody>;

const cancelledInvocations = z.object({ cancelled: z.array(z.string()) });

export const historyStatus = z.object({
  /** Runs on disk. */
  runs: z.number(),
  bytes: z.number(),
  /** `HISTORY_MB`; 0 where nothing is recorded. */
  bytesMax: z.number(),
  /** Runs that were forgotten to make room, and when the last of them started (ISO 8601). */
  forgotten: z.number(),
  forgottenUntil: z.string().optional(),
  /** Runs since the server started that could not be written. */
  lost: z.number(),
});
export type HistoryStatus = z.infer<typeof historyStatus>;

/** Graph and code as they were when an invocation ran. */
export const invocationProgram = z.object({
  /** Absent for a single function. */
  dag: dagDetail.optional(),
  /** At any depth, under the names that they had. Absent if the DAG has none. */
  subDags: z.array(dagDetail).optional(),
  /** `current` is absent where the function has been deleted. */
  functions: z.array(
    functionDetail.extend({
      /** The run has reached it only through `cloud.invoke`. */
      isInvoked: z.boolean().optional(),
      current: z
        .object({
          name: z.string(),
          version: z.number(),
          /** The number of versions since the run that differ from the one before. */
          behind: z.number().optional(),
        })
        .optional(),
    }),
  ),
});
export type InvocationProgram = z.infer<typeof invocationProgram>;

/** The last known version of a key at a cache or storage node when a run began. */
const heldBefore = z.object({
  key: z.string(),
  place: z.string(),
  version: versionVector,
  preview: z.string().optional(),
  /** For a storage node: the run that wrote the version. */
  invocation: z.string().optional(),
});
export type HeldBefore = z.infer<typeof heldBefore>;

const invocationList = z.object({
  history: historyStatus.optional(),
  invocations: z.array(invocationStatus),
  /** With `?with=total`: the matching runs of this page and of all that follow it. */
  total: runTotal.optional(),
  /** Pass as `?cursor=` to get the next page. A long search may end a page before it is full. */
  cursor: z.string().optional(),
});
export type InvocationPage = z.infer<typeof invocationList>;

const latestInvocation = invocationStatus
  .pick({ invocation: true, status: true, startedAt: true, durationMs: true })
  .extend({ dag: z.string() });
export type LatestInvocation = z.infer<typeof latestInvocation>;

/** The newest invocation of each DAG that has one. */
const latestInvocations = z.object({
  history: historyStatus,
  invocations: z.array(latestInvocation),
});

const traceHead = invocationStatus.pick({
  invocation: true,
  dag: true,
  function: true,
  trigger: true,
  startedBy: true,
  retryOf: true,
  retriedBy: true,
  supersededBy: true,
  apiKey: true,
  mayBeSuperseded: true,
  handledBy: true,
  handles: true,
  isDraft: true,
  isDryRun: true,
  status: true,
  waits: true,
  retry: true,
  consistency: true,
  dagVersion: true,
  functionVersions: true,
  subDagVersions: true,
});

export const invocationTrace = traceHead.extend({
  /** The DAG as it was when it ran: its nodes and edges. */
  nodes: dagDetail.shape.nodes,
  edges: dagDetail.shape.edges,
  /** `?with=keys` adds other runs' writes to this run's keys, and pushes of those keys, marked by `of`. */
  events: z.array(z.intersection(eventRecord, z.object({ of: z.literal('others').optional() }))),
  /** With `?with=keys`. */
  before: z.array(heldBefore).optional(),
  /** With `?with=keys`: the events of other runs were truncated. */
  othersOmitted: z.boolean().optional(),
  /** The time from which the events' `at` counts (ISO 8601). */
  clusterStartedAt: z.string().optional(),
  /** One sentence: why events are missing. Absent when all are there. */
  missing: z.string().optional(),
});
export type InvocationTrace = z.infer<typeof invocationTrace>;

export const invokeConcurrentlyRoute = route(
  'POST',
  '/dags/{name}/concurrent-invocations',
  concurrentInvocations,
  concurrentInvocationsBody,
);
export const invokeDagRoute = route(
  'POST',
  '/dags/{name}/invocations',
  invocationResult,
  dagInvocationBody,
);
export const resumeNamedRoute = route(
  'POST',
  '/dags/{name}/resume',
  invocationAccepted,
  namedResumeBody,
);
export const invokeFunctionRoute = route(
  'POST',
  '/functions/{name}/invocations',
  invocationResult,
  functionInvocationBody,
);
export const listInvocationsRoute = route('GET', '/invocations', invocationList);
export const cancelInvocationsRoute = route(
  'POST',
  '/invocations/cancel',
  cancelledInvocations,
  cancellationBody,
);
export const listRunsOfGroupRoute = route('GET', '/invocations/groups/{group}', invocationList);
export const listLatestInvocationsRoute = route('GET', '/invocations/latest', latestInvocations);
export const getInvocationRoute = route('GET', '/invocations/{id}', invocationStatus);
export const changeInvocationRoute = route(
  'PATCH',
  '/invocations/{id}',
  invocationStatus,
  invocationPatch,
);
export const cancelInvocationRoute = route('DELETE', '/invocations/{id}', invocationStatus);
export const getProgramRoute = route('GET', '/invocations/{id}/program', invocationProgram);
export const resumeInvocationRoute = route(
  'POST',
  '/invocations/{id}/resume',
  invocationAccepted,
  resumeBody,
);
export const getTraceRoute = route('GET', '/invocations/{id}/trace', invocationTrace);
