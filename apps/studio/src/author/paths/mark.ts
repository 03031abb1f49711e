/**
 * A mark says where a drawing may not do what it looks like, and how to fix that. In its texts, backticks
 * stand around the name of a port or a field. Pure.
 */
import type { DagEdge, Formula, Intent, NodeId } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { edgeKey } from '../../base/document/document.ts';
import { drawCommands, edgeBetween, isDashed, type LinkSource } from '../../base/document/lines.ts';
import { outputOfEdge } from '../../base/document/outputs.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { capital, namesText } from '../../base/text/phrases.ts';
import type { PathAnalysis } from './path-analysis.ts';
import { requireCommands } from './sentence.ts';
import { carriedText, originsOf } from './value-origins.ts';

export type QuickFix = { readonly label: string } & (
  | {
      readonly kind: 'edit';
      readonly commands: readonly Command[];
      /** The values that it brings, which the sentence does not show. */
      readonly note?: string | undefined;
    }
  /** It opens the port's form. */
  | { readonly kind: 'default'; readonly parameter: string }
  /** It begins a line. */
  | { readonly kind: 'connect'; readonly source: LinkSource }
);

export interface Mark extends Intent {
  readonly kind:
    | 'no-line'
    | 'no-value'
    | 'unused'
    | 'never'
    | 'after-no'
    | 'no-yes'
    | 'two-values'
    | 'not-needed'
    | 'replaced'
    | 'late-response'
    | 'dropped'
    | 'stale-put'
    | 'unchecked';
  /** The consequence, and when it arises. Together they are one sentence. */
  readonly headline: readonly [effect: string, rest: string];
  /** The cause. */
  readonly title: string;
  readonly text: string;
  /** Later nodes that it concerns too. */
  readonly behind?: readonly NodeId[];
  /** The line that would fix it. */
  readonly missing?: DagEdge | undefined;
  /** The status of the response which drops the puts. */
  readonly status?: number;
  /** The server refuses such a DAG, so it cannot be intended. */
  readonly isRefused?: boolean;
  /** The likeliest first. Not all of them have to work. */
  readonly fixes: readonly QuickFix[];
}

export const headlineOf = ({ headline }: Mark): string => `${headline.join(' ').trim()}.`;

export const portsText = (ports: readonly string[]): string =>
  namesText(ports.map((port) => `\`${port}\``));

export const removeCommand = (edges: readonly DagEdge[]): Command => ({
  type: 'remove',
  nodes: [],
  edges: edges.map(edgeKey),
});

export const defaultValueFix = (parameter: string): QuickFix => ({
  kind: 'default',
  label: `Give ${parameter} a default…`,
  parameter,
});

/** The output that the edge would leave as a dashed line. */
export const sourceOf = (paths: PathAnalysis, { from, when }: DagEdge): LinkSource => ({
  node: from,
  ...outputOfEdge(paths.node(from), { when }),
});

/** A solid line from the edge's outcome. It brings what the port gets from that node anyway, if any. */
export function solidLineOf(
  paths: PathAnalysis,
  edge: DagEdge,
  node: NodeId,
  parameter: string,
): DagEdge {
  const source = sourceOf(paths, edge);
  const root = outputKindOf(edge) === 'error' ? 'error' : 'result';
  const usual = paths.possible
    .edgesInto(node)
    .filter((other) => other.parameter === parameter)
    .flatMap((other) => originsOf(paths, other))
    .find((origin) => origin.node === edge.from && origin.value.startsWith(root))?.value;
  const value = usual === undefined || usual === root ? source.value : usual;
  return edgeBetween(paths.document, { ...source, value }, { node, parameter });
}

export const broughtText = (lines: readonly DagEdge[]): string | undefined =>
  lines.length === 0
    ? undefined
    : `${capital(namesText(lines.map((line) => `\`${line.parameter}\` then gets ${carriedText(line)}`)))}.`;

/** The lines from the edge's outcome that the node lacks in these runs, and the fix that draws them. */
export function waysToRun(
  paths: PathAnalysis,
  edge: DagEdge,
  node: NodeId,
  runs: Formula,
  label: string,
) {
  const { possible, document } = paths;
  const unmet = possible
    .needsOf(node)
    .filter(({ edges }) => !paths.can(runs, possible.takesAny(edges)));
  const ports = unmet.flatMap(({ kind, edges }) =>
    kind === 'port' ? (edges[0]?.parameter ?? []) : [],
  );
  const required = unmet.flatMap(({ kind, edges }) => (kind === 'required' ? edges : []));
  const solid = ports.map((port) => solidLineOf(paths, edge, node, port));
  const needsDashedLine = unmet.some(({ kind, edges }) => kind !== 'any' && edges.every(isDashed));
  const dashed = edgeBetween(document, sourceOf(paths, edge), { node, parameter: undefined });
  const lines = needsDashedLine || solid.length === 0 ? [dashed, ...solid] : solid;
  const commands = [...requireCommands(required), ...drawCommands(lines)];
  const fix: QuickFix = { kind: 'edit', label, commands, note: broughtText(solid) };
  return { missing: lines[0], ports, fix };
}
