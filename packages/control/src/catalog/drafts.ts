/**
 * Drafts: functions and DAGs that have no version yet.
 */
import type { dagBody } from '@stormglass/contract';
import {
  calleeKindOf,
  calleeOf,
  type Dag,
  type DagNode,
  type FunctionDefinition,
  belongsToLayout,
  type NodeId,
  type NodePlace,
  type OnFailure,
  settingsOf,
  withCallee,
  withHandlerName,
} from '@stormglass/core';
import type * as z from 'zod';

/**
 * Keeps the layout entries of notes and of existing nodes. Reads only own properties, because a node may be
 * called `__proto__`.
 */
function layoutOf(
  layout: Readonly<Record<string, NodePlace>>,
  nodes: readonly { readonly id: NodeId }[],
): ReadonlyMap<NodeId, NodePlace> {
  const places = new Map(Object.entries(layout));
  const ids = new Set(nodes.map(({ id }) => id));
  return new Map([
    ...nodes.flatMap(({ id }) => {
      const place = places.get(id);
      return place === undefined ? [] : [[id, place] as const];
    }),
    ...[...places].filter(([name]) => !ids.has(name) && belongsToLayout(name, ids)),
  ]);
}

export function draftOf(name: string, body: z.output<typeof dagBody>): DagDraft {
  const { layout, nodes, edges, consistency, timeoutMs } = body;
  const rest = { nodes, edges, consistency, timeoutMs, ...settingsOf(body) };
  return layout === undefined
    ? { name, ...rest }
    : { name, ...rest, layout: layoutOf(layout, body.nodes) };
}

/** Applies `rename` to the functions and sub-DAGs that the nodes call. */
export const withCallees = (
  nodes: readonly DagNode[],
  rename: Readonly<Record<'function' | 'dag', (name: string) => string>>,
): DagNode[] => nodes.map((node) => withCallee(node, rename[calleeKindOf(node)](calleeOf(node))));

/** Applies `rename` to the definition's `onFailure` handler. */
export const withHandler = <T extends { readonly onFailure?: OnFailure | undefined }>(
  definition: T,
  rename: Parameters<typeof withCallees>[1],
): T =>
  definition.onFailure === undefined
    ? definition
    : { ...definition, onFailure: withHandlerName(definition.onFailure, rename) };

export type FunctionDraft = Omit<FunctionDefinition, 'version'>;
/** A valid DAG; the caller has checked it against the registered functions. */
export type DagDraft = Omit<Dag, 'version'>;

/**
 * Whether both are Python, or neither is. Files, forms and memory limits do not carry over between runtimes.
 */
export const haveOneRuntime = (
  a: { readonly language?: string | undefined },
  b: { readonly language?: string | undefined },
): boolean => (a.language === 'python') === (b.language === 'python');

/** The draft with the timeout and memory of the function that it replaces, if there is one. */
export const withLimitsOf = <T extends FunctionDraft>(
  before: FunctionDefinition | undefined,
  draft: T,
): T =>
  before === undefined
    ? draft
    : {
        ...draft,
        timeoutMs: before.timeoutMs,
        memoryMb: (haveOneRuntime(before, draft) ? before : draft).memoryMb,
      };
