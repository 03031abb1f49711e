/**
 * The words for what a flow has done in a run: handled failures, retries, items and rounds. Pure.
 */
import type { CallRun, NodeRun, TriggerRecord } from '@stormglass/contract';
import { type DagNode, type NodeId, outerPathsOf } from '@stormglass/core';
import { countText } from './format-amount.ts';

type Nodes = ReadonlyMap<NodeId, NodeRun>;

/** @param edge its index among the DAG's edges */
export const takesEdge = ({ taken, edges }: TriggerRecord, edge: number): boolean =>
  taken !== false && (edges?.includes(edge) ?? true);

/** The nodes that a failed node's error went to, unless they were skipped. */
export const handlersOf = ({ status, triggers }: NodeRun, nodes: Nodes): NodeId[] =>
  status === 'failed'
    ? triggers
        .filter(({ taken, to }) => taken === true && nodes.get(to)?.status !== 'skipped')
        .map(({ to }) => to)
    : [];

/** The failed nested calls whose outer call has succeeded all the same. */
const caughtIn = (run: NodeRun): CallRun[] =>
  [...(run.nested?.values() ?? [])].filter(({ node, status }) => {
    if (status !== 'failed') return false;
    const outer = outerPathsOf(node).map((path) => run.nested?.get(path));
    return (outer.find(Boolean) ?? run).status === 'succeeded';
  });

/** `4 of 6 nodes ran` and `1 failure, handled`, each only if it is news. */
export function flowSummaryOf(nodes: Nodes): { readonly ran?: string; readonly handled?: string } {
  const all = [...nodes.values()];
  const ran = all.filter(({ status }) => status !== 'waiting' && status !== 'skipped').length;
  const handled = all.reduce(
    (sum, run) => sum + Math.min(1, handlersOf(run, nodes).length) + caughtIn(run).length,
    0,
  );
  return {
    ...(all.some(({ skipped }) => skipped) && { ran: `${ran} of ${all.length} nodes ran` }),
    ...(handled > 0 && { handled: `${countText(handled, 'failure')}, handled` }),
  };
}

/** `37 of 120`, `3 rounds` or `2 calls`, and how many of them have failed. */
export function stackOf(
  run: NodeRun,
): { readonly text: string; readonly failed: number } | undefined {
  const { nested = new Map<string, CallRun>(), items, status, node } = run;
  if (nested.size === 0 && items === undefined) return undefined;
  const calls = [...nested.values()].filter(({ skipped }) => skipped === undefined);
  const indexed = calls.filter((call) => /^\[\d+\]$/u.test(call.node.slice(node.length)));
  const counted = indexed.length > 0 ? indexed : calls.filter((call) => call.items === undefined);
  const failed = counted.filter((call) => call.status === 'failed').length;
  const omitted = run.omitted?.calls ?? 0;
  if (items === undefined) {
    const noun = indexed.length > 0 ? 'round' : 'call';
    return { text: `${omitted > 0 ? 'at least ' : ''}${countText(counted.length, noun)}`, failed };
  }
  // The trace has every failed item, but not every other one.
  const done =
    status === 'succeeded'
      ? items - failed
      : indexed.filter((call) => call.status === 'succeeded').length;
  const bound = status !== 'succeeded' && omitted > 0 ? 'at least ' : '';
  return { text: `${bound}${done.toLocaleString('en')} of ${items.toLocaleString('en')}`, failed };
}

/** The failed ones first, and otherwise by path. */
export const listedCalls = ({ nested }: NodeRun): CallRun[] =>
  [...(nested?.values() ?? [])].toSorted(
    (a, b) =>
      Number(b.status === 'failed') - Number(a.status === 'failed') ||
      byPath.compare(a.node, b.node),
  );

const byPath = new Intl.Collator('en', { numeric: true });

/** `3 tries`, or `2 of 3 tries` with the node's option. The first call is a try too. */
export function triesText({ retries = [] }: CallRun, retry?: DagNode['retry']): string {
  const tries = retries.length + 1;
  const most = (retry?.maxRetries ?? -1) + 1;
  return tries <= most
    ? `${tries} of ${countText(most, 'try', 'tries')}`
    : countText(tries, 'try', 'tries');
}
