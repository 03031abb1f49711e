/**
 * The edges along which an attempt passes its session on: those of its DAG, and the hidden ones if its calls
 * run one after another (docs/internals/commits.md#validation).
 */
import type { DagEdge } from '@stormglass/core';
import type { CallSite, SimHistory } from '../history/history.ts';
import { dagEdges, type Scenario } from '../schedule/scenario.ts';

export type AttemptEdges = (of: Pick<CallSite, 'invocation' | 'attempt'>) => readonly DagEdge[];

export function attemptEdgesIn(history: SimHistory, scenario: Scenario): AttemptEdges {
  const dags = new Map<string, string>();
  const hidden = new Map<string, readonly DagEdge[]>();
  for (const entry of history) {
    if (entry.kind === 'attempt') dags.set(entry.invocation, entry.dag);
    if (entry.kind !== 'sequence') continue;
    const { invocation, attempt, order } = entry;
    const edges = order.slice(1).map((to, index) => ({ from: order[index] ?? to, to }));
    hidden.set(`${invocation}.${attempt}`, edges);
  }
  return ({ invocation, attempt }) => [
    ...dagEdges(scenario, dags.get(invocation)),
    ...(hidden.get(`${invocation}.${attempt}`) ?? []),
  ];
}
