/**
 * The outcome of playing an experiment, as plain data. It has a schema because it comes from the frame
 * that runs users' code.
 */
import * as z from 'zod';
import { randomDraw } from './random-draw.ts';
import { queryFacts } from '../events/query-facts.ts';
import { capsuleKinds, allLevels } from '@stormglass/core';
import { eventRecord } from '../events/runtime-event.ts';
import { openWait } from '../values/open-wait.ts';
import { versionVector } from '../values/version-vector.ts';
import { labMove } from './move.ts';
import { cue } from './recording.ts';

export const playOptions = z.object({
  /** After the schedule, the play follows these cues of a recorded run. */
  cues: z.array(cue).optional(),
  /** After the schedule, the cluster continues by its seed for at most so many steps. */
  furtherSteps: z.number().int().min(0).optional(),
  /** The seed ranks nodes and messages once instead of drawing at each step, so some wait very long. */
  isRanked: z.boolean().optional(),
});
export type PlayOptions = z.infer<typeof playOptions>;

/** A key as a cache or a replica has it. */
const labCopy = z.object({
  place: z.string(),
  key: z.string(),
  version: versionVector,
  /** 0 if the copy says that the key is absent. */
  siblings: z.number(),
  preview: z.string().optional(),
});
export type LabCopy = z.infer<typeof labCopy>;

/** A step that can come next. To take it, append `line` to the schedule. */
export const labChoice = z.object({
  line: z.string(),
  move: labMove,
  /** The worker on which it happens or, for a message, arrives. For gossip, a storage node. */
  worker: z.string().optional(),
  /** For a message: the machine that sent it, and the step in which it did (0: before the first). */
  from: z.string().optional(),
  sentAtStep: z.number().optional(),
  /** For a read: the nearest place that has its keys now. The level may still demand a newer version. */
  source: z.enum(['own-writes', 'cache', 'store']).optional(),
  /** For an access: its line in the function's source, if that is known. */
  sourceLine: z.number().optional(),
  /** For an update: what it brings. */
  cargo: z.array(labCopy).optional(),
});
export type LabChoice = z.infer<typeof labChoice>;

/** A function's read or write of one key, with whole values. */
export const labAccess = z.object({
  /** The number of its step, counted from 1. */
  step: z.number(),
  run: z.string(),
  /** From the second on. `attempt` counts within it. */
  segment: z.number().optional(),
  attempt: z.number(),
  node: z.string(),
  worker: z.string(),
  operation: z.enum(['get', 'all', 'argument', 'put', 'merge', 'delete']),
  key: z.string(),
  /** The value written or merged in, or the one that `get` returns; absent if there is none. */
  value: z.unknown().optional(),
  /** For a read, all concurrent values, newest first, as `all` returns them. Empty for a write. */
  siblings: z.array(z.unknown()),
  version: versionVector,
  /** The `cache.read` or `cache.write` record, if events are recorded. */
  seq: z.number().optional(),
  /** For a write: the step of the `cloud.flush` or checkpoint that committed it before its run ended. */
  flushedStep: z.number().optional(),
  /** The step of the first `cloud.commit()` that has followed it. */
  commitStep: z.number().optional(),
  /** The read of a `cloud.update` or its like, which asks for the newest value. */
  isValidated: z.literal(true).optional(),
  /** A write that a failed call has undone, or a read of such a write. */
  isDropped: z.literal(true).optional(),
});
export type LabAccess = z.infer<typeof labAccess>;

/**
 * A `cloud.list`, `query` or `count`, as a read whose `key` is the prefix and whose `value` has the
 * names that it found. A count has none, and a query's rows are accesses too.
 */
const labList = labAccess.extend({
  operation: z.literal('list'),
  value: z.array(z.string()),
  after: z.string().optional(),
  limit: z.number(),
  /** Absent for a `cloud.list`. With it, `after` and `limit` say nothing of the range. */
  query: queryFacts.optional(),
  /** The number of accesses that came before it. */
  position: z.number(),
});
export type LabList = z.infer<typeof labList>;

/**
 * A way in which runs can affect each other, and in which the offered rules find no anomaly. From `signal`
 * on, they are runs, parts of runs or orders that the Lab does not play, so no rule sees them.
 */
export const blindSpot = z.enum([
  'mail',
  'fetch',
  'expiry',
  'discarded-flush',
  'signal',
  'start',
  'handler',
  'resume',
  'poll',
]);
export type BlindSpot = z.infer<typeof blindSpot>;

/** One line of the schedule as it was played. `line` is as written; `move` is the move that was made. */
export const labStep = labChoice.extend({
  /** `changed`: the node made another access than the line names. `skipped`: nothing happened. */
  status: z.enum(['played', 'changed', 'skipped']),
  /** Unless it was played, the reason as a sentence: "dan cannot come before laptop." */
  reason: z.string().optional(),
  /** For a whole call: the lines that would do the same, an access at a time. */
  parts: z.array(z.string()).optional(),
  /** The step's events are `records.slice(recordsFrom, recordsTo)`. */
  recordsFrom: z.number(),
  recordsTo: z.number(),
});
export type LabStep = z.infer<typeof labStep>;

const labRunState = z.object({
  /** Also the `invocation` of its events. */
  name: z.string(),
  status: z.enum(['planned', 'running', 'succeeded', 'failed']),
  level: z.enum(allLevels),
  /** For a run of `onFailure`: the run whose failure starts it. Without one it stays `planned`. */
  handles: z.string().optional(),
  /** The number of the newest attempt. Accesses of earlier attempts were discarded. */
  attempts: z.number(),
  /** From the second on: the newest segment, within which `attempts` counts. */
  segment: z.number().optional(),
  /** For each checkpoint, the attempt that committed it. Absent while there is none. */
  checkpoints: z.array(z.number()).readonly().optional(),
  /** The open waits, while the run is suspended. Its status stays `running`. */
  waits: z.array(openWait).optional(),
  /** Node → worker. */
  placement: z.record(z.string(), z.string()),
  /** Node → result, for every node that has returned before a checkpoint or in the newest attempt. */
  results: z.record(z.string(), z.unknown()),
  error: z.object({ type: z.string(), detail: z.string(), node: z.string().optional() }).optional(),
});
export type LabRunState = z.infer<typeof labRunState>;

/** Whether an attempt has committed a checkpoint or is the run's newest, and so was not discarded. */
export const isKeptAttempt = (
  { checkpoints, attempts }: LabRunState,
  { segment = 1, attempt }: Pick<LabAccess, 'segment' | 'attempt'>,
): boolean => attempt === (checkpoints?.[segment - 1] ?? attempts);

const labKey = z.object({
  key: z.string(),
  kind: z.enum(capsuleKinds),
  value: z.unknown(),
  siblings: z.array(z.unknown()),
  version: versionVector,
});
export type LabKey = z.infer<typeof labKey>;

/** The state that rules judge. */
const observation = z.object({
  /** The main run comes first. */
  runs: z.array(labRunState),
  /** In order, over all runs and attempts. */
  accesses: z.array(labAccess),
  /** These four are absent while there are none. */
  lists: z.array(labList).optional(),
  blindSpots: z.array(blindSpot).optional(),
  /** The names in a `cloud.invoke` or `cloud.start` that the experiment does not have. */
  missingCallees: z.array(z.string()).optional(),
  /** The method and the URL of each request for which the experiment has no response. */
  missingResponses: z.array(z.string()).optional(),
  /** Present once a function has read the date. */
  readsDate: z.literal(true).optional(),
  /** The calls of `Math.random()` so far, up to `CALL_DRAWS_MAX` for each call of a node. */
  draws: z.array(randomDraw).optional(),
  /** The keys that have a value in storage. A key with replicas has their join, as a read would. */
  keys: z.array(labKey),
  /** Whether every run has ended, and no outside write or signal is left. Updates may still be in flight. */
  isOver: z.boolean(),
});
export type Observation = z.infer<typeof observation>;

/** The accesses and the lists in their common order. */
export const accessesAndLists = ({
  accesses,
  lists = [],
}: Pick<Observation, 'accesses' | 'lists'>): (LabAccess | LabList)[] =>
  lists.reduceRight<(LabAccess | LabList)[]>(
    (all, list) => all.toSpliced(list.position, 0, list),
    accesses,
  );

export const playResult = observation.extend({
  /** One for each line of the schedule, followed by the further steps. */
  steps: z.array(labStep),
  /** The events of all runs, from the start of the main run on. `seq` counts from 1. */
  records: z.array(eventRecord),
  /** Accesses, messages, planned runs and writes, and `wait`. A worker can crash at any time. */
  choices: z.array(labChoice),
  /** The messages that are held back. `release <line>` makes one a choice again; `<line>` delivers it. */
  held: z.array(labChoice),
  /** The copies in caches and on replicas after the last step. */
  copies: z.array(labCopy),
  /** The line that the seed takes next; absent if there is no choice. */
  nextLine: z.string().optional(),
  /** The versions in caches and storage nodes before the first step. */
  initial: z.array(
    z.object({
      place: z.string(),
      key: z.string(),
      version: versionVector,
      preview: z.string().optional(),
    }),
  ),
  /** The parameters of each function, for forms. */
  signatures: z.array(
    z.object({ name: z.string(), parameters: z.array(z.string()), optional: z.array(z.string()) }),
  ),
  /** Calls that wait for something other than `cloud`. */
  stuck: z.array(z.object({ run: z.string(), node: z.string(), function: z.string() })),
  /** Requests that a call waits for, and for which the experiment has no response. */
  unanswered: z.array(z.object({ node: z.string(), method: z.string(), url: z.string() })),
  /** The messages between machines, and the bytes of session metadata that triggers carried along. */
  costs: z.object({ messages: z.number(), carriedBytes: z.number() }),
});
export type PlayResult = z.infer<typeof playResult>;
