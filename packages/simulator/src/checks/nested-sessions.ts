/**
 * A history in which each nested call is a node of its own, with edges from the calls whose sessions it
 * continues, and without the writes made inside a failed call. The ordinary rules then judge nested calls
 * too. Edges and failures are the interpreter's.
 */
import { callAddress, type DagEdge, type Key, parseCallAddress } from '@stormglass/core';
import type { HistoryEntry, SimHistory } from '../history/history.ts';
import { type InvokeStep, nodeAndAncestors, type Scenario } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { invokeIn } from '../workload/drawn-plan.ts';
import { AFTER_INVOKE } from './flow-interpreter.ts';
import { remainderOf } from './without-dropped-writes.ts';

/** The sessions and failures of one attempt, as the interpreter has found them. */
export interface FlowShape {
  readonly dag: string;
  /** Between sessions. */
  readonly edges: readonly DagEdge[];
  /** The names of the calls that have failed, lists and sub-DAGs included. */
  readonly failed: ReadonlySet<string>;
}

/** A node that makes no nested call has one session for all its retries. An address has `~` only for those. */
export function sessionOfCall(name: string, step: InvokeStep | undefined): string {
  const node = name.replace(/~\d+$/u, '');
  const plan = step?.arguments?.get(node)?.get('plan');
  const isPlain = plan !== undefined && 'value' in plan && invokeIn(plan.value) === undefined;
  return isPlain ? node : name.replaceAll('~', '^');
}

const isInside = (name: string, outer: string): boolean =>
  name.startsWith(outer) && ['/', '[', AFTER_INVOKE].includes(name.charAt(outer.length));

/** One attempt, as its entries come. */
class AttemptSessions {
  /** In the order in which they began. */
  readonly order = new Set<string>();
  isSequential = false;
  readonly #shape: FlowShape;
  readonly #step: InvokeStep | undefined;
  /** By path, the name of its latest call, with {@link AFTER_INVOKE} once that has invoked. */
  readonly #names = new Map<string, string>();
  readonly #dropped: { readonly key: Key; readonly session: string; readonly scope: string }[] = [];

  constructor(shape: FlowShape, step: InvokeStep | undefined) {
    this.#shape = shape;
    this.#step = step;
  }

  onCalled(path: string, name: string): void {
    this.order.add(sessionOfCall(name, this.#step));
    for (const [outerPath, outer] of this.#names) {
      if (name.startsWith(`${outer}/`)) this.#names.set(outerPath, outer + AFTER_INVOKE);
    }
    this.#names.set(path, name);
  }

  sessionAt(path: string): string {
    const session = sessionOfCall(this.#names.get(path) ?? path, this.#step);
    if (this.#names.has(path)) this.order.add(session);
    return session;
  }

  /** Whether the entry makes or shows a write that a failure around its call has dropped. */
  isDropped(entry: HistoryEntry, path: string): boolean {
    const name = this.#names.get(path) ?? path;
    const session = this.sessionAt(path);
    const isWithin = (scope: string): boolean => name === scope || isInside(name, scope);
    if (entry.kind === 'write' || entry.kind === 'write-result') {
      const scope = [...this.#shape.failed]
        .filter(isWithin)
        .toSorted((a, b) => b.length - a.length)[0];
      if (scope !== undefined) this.#dropped.push({ key: entry.key, session, scope });
      return scope !== undefined;
    }
    const keys = entry.kind === 'seen' ? entry.keys : 'key' in entry ? [entry.key] : [];
    const written = this.#dropped.filter(({ key, scope }) => keys.includes(key) && isWithin(scope));
    if (written.length === 0) return false;
    const upstream = this.isSequential ? this.order : nodeAndAncestors(session, this.#shape.edges);
    return written.some((write) => upstream.has(write.session));
  }
}

export function withNestedSessions(
  history: SimHistory,
  scenario: Scenario,
  shapes: ReadonlyMap<string, FlowShape>,
): { readonly history: SimHistory; readonly scenario: Scenario } {
  if (shapes.size === 0) return { history, scenario };
  const steps = scenario.clients.flat().filter((step) => step.do === 'invoke');
  const attempts = new Map<string, AttemptSessions>();
  const attemptOf = ({ invocation, attempt }: { invocation: string; attempt: number }) => {
    const id = `${invocation}.${attempt}`;
    const shape = shapes.get(id);
    if (shape !== undefined && !attempts.has(id)) {
      const step = steps.find((candidate) => candidate.invocation === stepOfTry(invocation));
      attempts.set(id, new AttemptSessions(shape, step));
    }
    return attempts.get(id);
  };
  const renamed = history.flatMap((entry): readonly HistoryEntry[] => {
    const sequential = entry.kind === 'sequence' && attemptOf(entry);
    if (sequential) sequential.isSequential = true;
    const site =
      'call' in entry && entry.call !== undefined
        ? parseCallAddress(entry.call)
        : 'node' in entry && entry;
    const sessions = site && 'attempt' in site ? attemptOf(site) : undefined;
    if (!site || sessions === undefined) return [entry];
    if (entry.kind === 'called')
      sessions.onCalled(site.node, ('name' in site && site.name) || site.node);
    const node = sessions.sessionAt(site.node);
    const isDropped = sessions.isDropped(entry, site.node);
    const named =
      'call' in entry && 'executor' in site
        ? { ...entry, call: callAddress({ ...site, node, name: undefined }) }
        : { ...entry, node };
    return isDropped ? remainderOf(named) : [named];
  });
  const edgesOf = (dag: string): readonly DagEdge[] => {
    const all = [...shapes.values()].flatMap((shape) => (shape.dag === dag ? shape.edges : []));
    return [...new Map(all.map((edge) => [`${edge.from} ${edge.to}`, edge])).values()];
  };
  const inOrder = (entry: HistoryEntry): HistoryEntry =>
    entry.kind === 'sequence'
      ? { ...entry, order: [...(attemptOf(entry)?.order ?? entry.order)] }
      : entry;
  const dags = scenario.dags.map((dag) => ({
    ...dag,
    edges: [...dag.edges, ...edgesOf(dag.name)],
  }));
  return { history: renamed.map(inOrder), scenario: { ...scenario, dags } };
}
