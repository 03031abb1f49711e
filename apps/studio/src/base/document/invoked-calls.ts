/**
 * Adds the calls that functions have made through `cloud.invoke` to a graph, as cards behind their caller.
 */
import type { EventRecord, NodeRun } from '@stormglass/contract';
import { type DagEdge, type DagNode, topNodeOf } from '@stormglass/core';

interface Graph {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
}

/** A function that invokes in a loop would fill the canvas. Its own card counts all of its calls. */
const CALLS_PER_NAME_MAX = 3;
const CARDS_MAX = 24;

const CALLEE = /^(?<caller>[^/[]+)\/[^/[]+\[(?<count>\d+)\]$/u;

export function withInvokedCalls<Dag extends Graph>(
  dag: Dag,
  records: readonly EventRecord[],
): Dag {
  const callers = new Set(
    dag.nodes.flatMap((node) =>
      node.function !== undefined && (node.each ?? node.repeat) === undefined ? node.id : [],
    ),
  );
  const starts = new Map(
    records.flatMap((record) =>
      record.kind === 'function.started' ? [[record.node ?? '', record] as const] : [],
    ),
  );
  const triggers = records.filter((record) => record.kind === 'function.triggered');
  const nodes: DagNode[] = [];
  const edges: DagEdge[] = [];
  for (const [path, start] of starts) {
    const { caller = '', count } = CALLEE.exec(path)?.groups ?? {};
    if (!callers.has(caller) || Number(count) >= CALLS_PER_NAME_MAX) continue;
    const isInside = (inner: string): boolean =>
      inner.startsWith(`${path}/`) && !/[/[]/u.test(inner.slice(path.length + 1));
    const cards =
      start.dag === undefined
        ? [[path, start] as const]
        : [...starts].filter(([inner]) => isInside(inner));
    if (nodes.length + cards.length > CARDS_MAX) continue;
    const ids = new Set(cards.map(([id]) => id));
    const inner = new Map(
      triggers
        .filter(({ from, to }) => ids.has(from) && ids.has(to))
        .map(({ from, to }) => [`${from} ${to}`, { from, to }]),
    );
    const fed = new Set(inner.values().map(({ to }) => to));
    nodes.push(
      ...cards.map(([id, card]) =>
        card.dag === undefined ? { id, function: card.function } : { id, dag: card.dag },
      ),
    );
    edges.push(...[...ids.difference(fed)].map((to) => ({ from: caller, to })), ...inner.values());
  }
  if (nodes.length === 0) return dag;
  return {
    ...dag,
    nodes: [...dag.nodes, ...nodes],
    edges: [...dag.edges, ...edges],
    layout: undefined,
  };
}

export const isInvokedCard = (id: string): boolean => id.includes('/');

/** The last part of a card's path: `base` for `hold/price[0]/base`, and `tax (2)` for `hold/tax[1]`. */
export const cardNameOf = (id: string): string =>
  id
    .slice(id.lastIndexOf('/') + 1)
    .replace(/\[(\d+)\]$/u, (_whole, count) => (count === '0' ? '' : ` (${Number(count) + 1})`));

const isAtOrBelow = (path: string, outer: string): boolean =>
  path === outer || (path.startsWith(outer) && '/['.includes(path.charAt(outer.length)));

/** The card that shows an event at this path. */
export const cardOfPath = ({ nodes }: Pick<Graph, 'nodes'>, path: string): string =>
  nodes.findLast(({ id }) => isInvokedCard(id) && isAtOrBelow(path, id))?.id ?? topNodeOf(path);

const parts = new WeakMap<NodeRun, Map<string, NodeRun>>();

/** A card's part of a run: that of a node, or the part of its caller's that an invoked call has. */
export function runOfCard(nodes: ReadonlyMap<string, NodeRun>, id: string): NodeRun | undefined {
  const top = nodes.get(topNodeOf(id));
  const call = top?.nested?.get(id);
  if (top === undefined || call === undefined) return nodes.get(id);
  const own = <Part extends { readonly node?: string | undefined }>(all: readonly Part[]) =>
    all.filter(({ node = '' }) => isAtOrBelow(node, id));
  const known = parts.get(top) ?? new Map<string, NodeRun>();
  const run = known.get(id) ?? {
    ...{
      ...call,
      attempt: top.attempt,
      uncommitted: top.uncommitted,
      triggeredBy: [],
      triggers: [],
    },
    ...{
      reads: own(top.reads),
      writes: own(top.writes),
      logs: own(top.logs),
      requests: own(top.requests),
    },
  };
  parts.set(top, known.set(id, run));
  return run;
}
