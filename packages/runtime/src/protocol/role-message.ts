/**
 * The union of all messages between roles. Within a process they are passed as plain objects. Between
 * processes they are parsed with this schema.
 */
import * as z from 'zod';
import { betweenReplicas } from './between-replicas.ts';
import { fromMembership } from './from-membership.ts';
import { fromStorage } from './from-storage.ts';
import { toCache } from './to-cache.ts';
import { toGateway } from './to-gateway.ts';
import { toExecutor } from './to-executor.ts';
import { toScheduler } from './to-scheduler.ts';
import { toStorage } from './to-storage.ts';
import { withOutbox } from './with-outbox.ts';

export const roleMessage = z.discriminatedUnion('type', [
  ...toStorage,
  ...fromStorage,
  ...betweenReplicas,
  ...withOutbox,
  ...toCache,
  ...toExecutor,
  ...toScheduler,
  ...toGateway,
  ...fromMembership,
]);
export type RoleMessage = z.infer<typeof roleMessage>;
export type MessageOf<Type extends RoleMessage['type']> = Extract<RoleMessage, { type: Type }>;
