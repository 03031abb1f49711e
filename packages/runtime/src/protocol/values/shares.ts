/**
 * Handles the additional placements ("shares") of an `each` node. A schedule lists them next to the nodes, as
 * `reserve#1` and so on, so that an attempt starts, probes, cancels and releases their executors like any
 * others.
 */
import type { ExecutorId, NodeId, Schedule } from '@stormglass/core';

/** @param share counts from 1; share 0 runs on the node's own executor */
export const shareIdOf = (node: NodeId, share: number): string => `${node}#${share}`;

export const isShareId = (id: string): boolean => id.includes('#');

/** The executors of the node's further shares, in their order. */
export function shareExecutorsOf(schedule: Schedule, node: NodeId): readonly ExecutorId[] {
  const executors: ExecutorId[] = [];
  for (;;) {
    const place = schedule.get(shareIdOf(node, executors.length + 1));
    if (place === undefined) return executors;
    executors.push(place.executor);
  }
}

/** Whether the executor runs the node or a share of it. */
export const takesPart = (
  schedule: Schedule,
  node: { readonly id: NodeId; readonly each?: string | undefined },
  executor: ExecutorId,
): boolean =>
  schedule.get(node.id)?.executor === executor ||
  (node.each !== undefined && shareExecutorsOf(schedule, node.id).includes(executor));
