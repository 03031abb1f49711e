/**
 * Every table of a space's own store.
 */
import * as z from 'zod';
import {
  invitationRecord,
  leadRecord,
  questionRecord,
  signInRecord,
  storedLesson,
  storedSolution,
} from './class-records.ts';
import {
  apiKeyRecord,
  markSchema,
  missesRecord,
  secretRecord,
  settingsRecord,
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
  secrets: copied('secrets', 'Secrets', secretRecord),
  secretsKey: copied('secrets-key', 'Secrets and API keys', z.string()),
  outboundHosts: copied('outbound-hosts', 'Outbound hosts', z.array(z.string())),

  scheduleMarks: plain('schedule/', 'Schedules', markSchema),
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
  lessons: optimistic('lessons/', 'Lessons', storedLesson),
  solutions: optimistic('solutions/', 'Solutions', storedSolution),
};
