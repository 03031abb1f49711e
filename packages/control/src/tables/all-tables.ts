/**
 * The tables and the other records of a space's own store. Their format is part of `STORAGE_VERSION`.
 */
import { storedDag, storedFunction } from '@stormglass/runtime';
import * as z from 'zod';
import {
  acceptedInvocation,
  chosenRuns,
  concern,
  deployMove,
  failureNotice,
  inheritedRecord,
  openRequests,
  listedRun,
  retryRequestRecord,
  sendingDryRuns,
  storedDefinitions,
  storedResponse,
  supersession,
  waitEnd,
} from '../protocol/accepted-records.ts';
import {
  batchIntent,
  deployRecord,
  exclusiveRecord,
  foldersRecord,
  forgetIntent,
  projectsRecord,
  renameIntent,
  triggerChanges,
} from './change-records.ts';
import {
  invitationRecord,
  leadRecord,
  questionRecord,
  roundRecord,
  signInRecord,
  storedLecture,
  storedLesson,
  storedSolution,
} from './class-records.ts';
import {
  apiKeyRecord,
  eraRecord,
  holdRecord,
  markSchema,
  missesRecord,
  runActions,
  secretRecord,
  settingsRecord,
  spaceRecord,
  notifiedGroup,
  tokenRecord,
  wantedRecord,
} from './records.ts';
import type { TableDefinition } from './table.ts';
import { triggerRecord } from './trigger-record.ts';

const plain = <T>(prefix: string, title: string, schema: z.ZodType<T>): TableDefinition<T> => ({
  prefix,
  title,
  schema,
});

const copied = <T>(name: string, title: string, schema: z.ZodType<T>): TableDefinition<T> => ({
  ...plain(`table/${name}/`, title, schema),
  copiedAs: name,
});

const optimistic = <T>(
  prefix: string,
  title: string,
  schema: z.ZodType<T>,
  rankOf?: (record: T) => number,
): TableDefinition<T> => ({ ...plain(prefix, title, schema), isOptimistic: true, rankOf });

const SCALING = 'The settings of scaling';

export const TABLES = {
  triggers: copied('triggers', 'Triggers', triggerRecord),
  apiKeys: copied('api-keys', 'API keys', apiKeyRecord),
  tokens: copied('tokens', 'Tokens', tokenRecord),
  secrets: copied('secrets', 'Secrets', secretRecord),
  secretsKey: copied('secrets-key', 'Secrets and API keys', z.string()),
  holds: copied('holds', 'Holds', holdRecord),
  outboundHosts: copied('outbound-hosts', 'Outbound hosts', z.array(z.string())),

  scheduleMarks: plain('schedule/', 'Schedules', markSchema),
  toldGroups: plain('told-group/', 'Failure triggers', notifiedGroup),
  scalingSettings: plain('table/scaling-settings/', SCALING, settingsRecord),
  scalingWanted: plain('table/scaling-wanted/', SCALING, wantedRecord),
  scalingMisses: plain('table/scaling-misses/', SCALING, missesRecord),

  signIns: optimistic('sign-in/', 'Sign-ins', signInRecord, (one) => one.joinedAtMs ?? 0),
  invitations: optimistic(
    'class/invitation/',
    'Invitations',
    invitationRecord,
    (one) => one.createdAtMs,
  ),
  frameNumbers: optimistic('class/numbers/', 'Frame numbers', z.number()),
  lead: optimistic('class/lead/', "The presenter's places", leadRecord),
  questions: optimistic('class/question/', 'Questions', questionRecord, (one) => one.rank),
  rounds: optimistic('class/round/', 'Rounds', roundRecord, (one) => one.round),
  lessons: optimistic('lessons/', 'Lessons', storedLesson),
  lectures: optimistic('lectures/', 'Lectures', storedLecture),
  solutions: optimistic('solutions/', 'Solutions', storedSolution),
};

/**
 * The records that are not kept in a `Table`, because there are too many for memory or they are read only at
 * startup.
 */
export const RECORDS = {
  accepted: { prefix: 'accepted/', schema: acceptedInvocation },
  suspended: { prefix: 'suspended/', schema: acceptedInvocation },
  suspendedList: { prefix: 'suspended-list/', schema: listedRun },
  programs: { prefix: 'program/', schema: storedDefinitions },
  waitEnds: { prefix: 'wait-end/', schema: waitEnd },
  chosenRuns: { prefix: 'chosen-runs/', schema: chosenRuns },
  failureNotices: { prefix: 'failure-notice/', schema: failureNotice },
  itemResults: { prefix: 'item-results/', schema: z.string() },
  responses: { prefix: 'responses/', schema: storedResponse },
  inherited: { prefix: 'inherited/', schema: inheritedRecord },
  openRequests: { prefix: 'open-requests/', schema: openRequests },
  dagVersions: { prefix: 'version/dag/', schema: storedDag },
  functionVersions: { prefix: 'version/function/', schema: storedFunction },
  sendingDryRuns: { prefix: 'sending-dry-runs/', schema: sendingDryRuns },
  runActions: { prefix: 'run-actions/', schema: runActions },
  concerns: { prefix: 'concerns/', schema: z.array(concern) },
  superseded: { prefix: 'superseded/', schema: supersession },
  retryRequests: { prefix: 'retry-request/', schema: retryRequestRecord },
  deployMoves: { prefix: 'deploy-move/', schema: deployMove },
  deploys: { prefix: 'deploy/', schema: deployRecord },
  triggerChanges: { prefix: 'trigger-changes/', schema: triggerChanges },
  spaces: { prefix: 'space/', schema: spaceRecord },
  eras: { prefix: 'era/', schema: eraRecord },
  // Each of these five is one record, whose key is the prefix.
  rename: { prefix: 'rename', schema: renameIntent },
  projects: { prefix: 'deployed-by', schema: projectsRecord },
  projectFolders: { prefix: 'deployed-from', schema: foldersRecord },
  exclusiveProjects: { prefix: 'exclusive-projects', schema: exclusiveRecord },
  forgetIntent: { prefix: 'forgetting', schema: forgetIntent },
  batchIntent: { prefix: 'copy', schema: batchIntent },
  // These records have no codec. `formerNames` and `retried` store an id as text, `suspendedDue` stores the
  // run's line, and the others store one byte.
  retried: { prefix: 'retried/' },
  cancelledFailures: { prefix: 'cancelled-failure/' },
  dismissed: { prefix: 'dismissed/' },
  formerNames: { prefix: 'alias/' },
  earlyPins: { prefix: 'pinned/' },
  suspendedDue: { prefix: 'suspended-due/' },
  suspendedAt: { prefix: 'suspended-at/' },
  suspendedBy: { prefix: 'suspended-by/' },
  /** One record, which says that `suspendedBy` has all suspended runs. */
  suspendedIndexed: { prefix: 'indexed-suspended' },
  runNames: { prefix: 'run-name/' },
  programUsers: { prefix: 'program-user/' },
  // Only a cluster has these two. A blob record stores the size as text, and a piece stores the bytes at its
  // offset.
  blobs: { prefix: 'blob/' },
  blobPieces: { prefix: 'blob-piece/' },
} as const;
