/**
 * Messages about the replicas of a key (docs/internals/protocol.md#replicas). A `tenure` names one promotion
 * of the key, so that a late message of an earlier one changes nothing.
 */
import * as z from 'zod';
import { capsule, capsuleOrAbsent } from './values/capsule.ts';
import { failure } from './values/failure.ts';

const envelope = { request: z.number(), from: z.string(), key: z.string() };
const ofTenure = { ...envelope, tenure: z.string() };

/** Asks a key's owner about its replicas, or changes them. Answered once no change is in progress. */
const storageReplicas = z.object({
  type: z.literal('storage.replicas'),
  ...envelope,
  /** Fixes the number, the owner included. `null` leaves it to the policy. */
  count: z.number().nullable().optional(),
  /** With `count`, for simulations: the nodes to take first. */
  nodes: z.array(z.string()).optional(),
});

const replicasResult = z.object({
  type: z.literal('storage.replicas-result'),
  ...envelope,
  /** The owner's value. */
  found: capsuleOrAbsent,
  wasInMemory: z.boolean(),
  /** The owner first. */
  nodes: z.array(z.string()),
  count: z.number().optional(),
  why: z.string(),
  failure: failure.optional(),
});

/** The owner invites a node to be a replica. Answered when the node has saved the value. */
const storageReplicate = z.object({
  type: z.literal('storage.replicate'),
  ...ofTenure,
  /** The owner first. */
  nodes: z.array(z.string()),
});

/** A node asks the owner for the value. The reply has none if the tenure is over. */
const storageAdopt = z.object({
  type: z.literal('storage.adopt'),
  ...ofTenure,
  /** A replica lacks the base of a delta, so the owner collects first. */
  needsAll: z.boolean(),
});

/** The sender's value, or what it has gained since the last receipt. Answered when the join is durable. */
const storageGossip = z.object({
  type: z.literal('storage.gossip'),
  ...ofTenure,
  capsule,
  /** The writes that the sender has taken since its last gossip to the owner. */
  taken: z.number(),
});

/** The owner asks for a replica's durable value. */
const storageCollect = z.object({
  type: z.literal('storage.collect'),
  ...ofTenure,
  /** The replica takes no further write, and answers once it has kept its promises. */
  isRecall: z.boolean(),
});

/** The owner has saved what a recalled replica returned. Answered when the replica has forgotten the key. */
const storageDismiss = z.object({ type: z.literal('storage.dismiss'), ...ofTenure });

/** Answers the five messages above. */
const replicaReply = z.object({
  type: z.literal('storage.replica-reply'),
  request: z.number(),
  capsule: capsule.optional(),
});

/** Tells a scheduler where the writes of a key may go. It is only a hint, and may be lost. */
const schedulerReplicas = z.object({
  type: z.literal('scheduler.replicas'),
  key: z.string(),
  /** The owner first. */
  nodes: z.array(z.string()),
});

/** A decision of the policy, which the scheduler of the owner's machine reports with its load. */
const schedulerPlanned = z.object({
  type: z.literal('scheduler.replicas-planned'),
  key: z.string(),
  add: z.number(),
  why: z.string(),
});

export const betweenReplicas = [
  storageReplicas,
  replicasResult,
  storageReplicate,
  storageAdopt,
  storageGossip,
  storageCollect,
  storageDismiss,
  replicaReply,
  schedulerReplicas,
  schedulerPlanned,
] as const;
