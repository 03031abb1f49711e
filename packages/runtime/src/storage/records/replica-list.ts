/**
 * The record of a key's replicas. It has no schema, because the runtime that plays the lessons reads it
 * without Zod.
 */
import { assert } from '@stormglass/core';

export interface ReplicaList {
  /** Absent while the key has no replicas. */
  tenure?: string | undefined;
  /** The nodes that hold the key, with the owner first. */
  nodes: string[];
  /** At a replica: true once it has been recalled and accepts no more writes. */
  isRecalled?: boolean | undefined;
  /**
   * At the owner: the desired number of replicas, including the owner. `writes` is set if the policy chose
   * that number.
   */
  wanted?: { count: number; why: string; writes?: number | undefined } | undefined;
}

/** Throws if the text is not a valid record. */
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
