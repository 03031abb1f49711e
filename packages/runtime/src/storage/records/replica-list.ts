/**
 * The record of a key's replicas. It has no schema, because the lessons' engine reads it without Zod.
 */
import { assert } from '@stormglass/core';

export interface ReplicaList {
  /** Absent while the key has no replicas. */
  tenure?: string | undefined;
  /** The owner first. */
  nodes: string[];
  /** At a replica: it takes no more writes. */
  isRecalled?: boolean | undefined;
  /** At the owner: the number to have, the owner included. `writes` is set if the policy chose it. */
  wanted?: { count: number; why: string; writes?: number | undefined } | undefined;
}

/** Throws if the text is no such record. */
export function parseReplicaList(text: string): ReplicaList {
  const list: ReplicaList = JSON.parse(text);
  const { tenure = '', nodes, isRecalled = false, wanted = { count: 0, why: '' } } = list;
  assert(
    Array.isArray(nodes) &&
      [tenure, wanted.why, ...nodes].every((one) => typeof one === 'string') &&
      [wanted.count, wanted.writes ?? 0].every((one) => Number.isFinite(one)) &&
      typeof isRecalled === 'boolean',
    'a stored list of replicas has its fields',
  );
  return list;
}
