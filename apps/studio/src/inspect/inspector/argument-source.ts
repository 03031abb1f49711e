/**
 * Where each argument of a node came from. Pure.
 */
import type { NodeRun } from '@stormglass/contract';
import { type DagEdge, isErrorEdge, type NodeId, parseJsonText } from '@stormglass/core';
import { takesEdge } from '../../base/text/flow-texts.ts';
import { prettyJson } from '../../base/text/sink-results.ts';
import { TEMPLATES_PORT, templatesOf, templateText } from '../../base/document/templates.ts';

export interface ArgumentRow {
  readonly parameter: string;
  /** Pretty-printed JSON, cut by the server when long. */
  readonly text: string | undefined;
  readonly source: string;
  /** The node to go to, when it was another node's result. */
  readonly from: NodeId | undefined;
}

const sourceOf = (edge: DagEdge): string =>
  `${edge.value ?? (isErrorEdge(edge) ? 'error' : 'result')} of ${edge.from}`;

/** A block's texts with chips, from the JSON texts of its arguments. */
function templatesAmong(args: readonly (readonly [string, string])[]) {
  if (args.every(([parameter]) => parameter !== TEMPLATES_PORT)) return new Map<string, never>();
  const values = args.map(([parameter, text]) => {
    const parsed = parseJsonText(text);
    return [parameter, parsed.ok ? parsed.value : undefined] as const;
  });
  return templatesOf({ arguments: Object.fromEntries(values) });
}

/**
 * Arguments that the run recorded; parameters that an edge feeds but nothing arrived at yet come after
 * them.
 * @param given the run's arguments for this node, if they are known
 */
export function argumentRowsOf(
  node: NodeId,
  run: Pick<NodeRun, 'arguments'> & Partial<Pick<NodeRun, 'triggeredBy'>>,
  edges: readonly DagEdge[],
  given?: Readonly<Record<string, unknown>>,
): readonly ArgumentRow[] {
  // Of several edges into one port, the first that is taken brings the value.
  const feeding = new Map<string, DagEdge>();
  for (const [index, edge] of edges.entries()) {
    if (edge.to !== node || edge.parameter === undefined || feeding.has(edge.parameter)) continue;
    const trigger = run.triggeredBy?.find(({ from }) => from === edge.from);
    if (trigger === undefined || takesEdge(trigger, index)) feeding.set(edge.parameter, edge);
  }
  const givenAs = (parameter: string): string =>
    given === undefined || Object.hasOwn(given, parameter)
      ? 'given to the run'
      : 'default in the DAG';
  const all = Object.entries(run.arguments ?? {});
  const templates = templatesAmong(all);
  const shown = all.filter(([parameter]) => parameter !== TEMPLATES_PORT || templates.size === 0);
  const recorded = shown.map(([parameter, text]): ArgumentRow => {
    const template = templates.get(parameter);
    if (template !== undefined)
      return {
        parameter,
        text: templateText(template),
        source: 'filled in by the block',
        from: undefined,
      };
    const edge = feeding.get(parameter);
    return {
      parameter,
      text: prettyJson(text),
      source: edge === undefined ? givenAs(parameter) : sourceOf(edge),
      from: edge?.from,
    };
  });
  const known = new Set(recorded.map((row) => row.parameter));
  const awaited = [...feeding]
    .filter(([parameter]) => !known.has(parameter))
    .map(([parameter, edge]): ArgumentRow => ({
      parameter,
      text: undefined,
      source: sourceOf(edge),
      from: edge.from,
    }));
  return [...recorded, ...awaited];
}
