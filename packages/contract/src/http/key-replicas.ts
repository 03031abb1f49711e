/**
 * Bodies of `/api/v1/key-replicas` (docs/operating/replicas.md).
 */
import * as z from 'zod';
import { versionVector } from '../values/version-vector.ts';
import { route } from './route.ts';

const keyReplicasBody = z.strictObject({
  /** The owner included; at most the number of storage nodes. */
  count: z.number().int().min(1),
});

const keyReplica = z.object({
  storage: z.string(),
  machine: z.string().optional(),
  /** The version that this replica has saved. Asking for it makes no replica gossip. */
  version: versionVector,
  /** The JSON text of its value, cut at 200 characters. */
  preview: z.string().optional(),
});

export const keyReplicas = z.object({
  key: z.string(),
  /** Where the owner had the value when it was asked. `engine` is the disk of a single server too. */
  tier: z.enum(['memory', 'engine']),
  /** The reason for the number of replicas, in a sentence. */
  why: z.string(),
  /** The number that was fixed by a request; absent while the policy decides. */
  count: z.number().optional(),
  /** The owner first. */
  replicas: z.array(keyReplica),
});
export type KeyReplicas = z.infer<typeof keyReplicas>;

export const getKeyReplicasRoute = route('GET', '/key-replicas/{key...}', keyReplicas);
export const putKeyReplicasRoute = route(
  'PUT',
  '/key-replicas/{key...}',
  keyReplicas,
  keyReplicasBody,
);
export const deleteKeyReplicasRoute = route('DELETE', '/key-replicas/{key...}', keyReplicas);
