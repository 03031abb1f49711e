/**
 * Messages about the replicas of a key (docs/internals/protocol.md#replicas). A `tenure` identifies one
 * period in which the key is replicated, so that late messages from an earlier period have no effect.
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
  /** Sets a fixed number of copies, including the owner's. `null` leaves the number to the policy. */
  count: z.number().nullable().optional(),
  /** For simulations: the nodes to choose first when `count` is set. */
  nodes: z.array(z.string()).optional(),
});

const replicasResult = z.object({
  type: z.literal('storage.replicas-result'),
  ...envelope,
  /** The owner's value. */
  found: capsuleOrAbsent,
  wasInMemory: z.boolean(),
  /** The nodes that hold the key, starting with the owner. */
  nodes: z.array(z.string()),
  count: z.number().optional(),
  why: z.string(),
  failure: failure.optional(),
});

/** The owner invites a node to be a replica. Answered when the node has saved the value. */
const storageReplicate = z.object({
  type: z.literal('storage.replicate'),
  ...ofTenure,
  /** The nodes that hold the key, starting with the owner. */
  nodes: z.array(z.string()),
});

/** A node asks the owner for the key's value. The reply has no value if the tenure is over. */
const storageAdopt = z.object({
  type: z.literal('storage.adopt'),
  ...ofTenure,
  /** The replica lacks the base of a delta, so the owner first collects the values of all replicas. */
  needsAll: z.boolean(),
});

/**
 * Sends the sender's value, or the delta since the last acknowledged gossip. Answered when the joined value
 * is durable.
 */
const storageGossip = z.object({
  type: z.literal('storage.gossip'),
  ...ofTenure,
  capsule,
  /** The number of writes that the sender has accepted since its last gossip to the owner. */
  taken: z.number(),
});

/** The owner asks for a replica's durable value. */
const storageCollect = z.object({
  type: z.literal('storage.collect'),
  ...ofTenure,
  /** Recalls the replica: it accepts no more writes, and replies once its prepared writes are resolved. */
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
  /** The nodes that hold the key, starting with the owner. */
  nodes: z.array(z.string()),
});

/**
 * A decision of the replication policy. The scheduler on the owner's machine emits it as an event, together
 * with its load.
 */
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
