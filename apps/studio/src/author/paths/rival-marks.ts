/** The marks of lines into one node that stand in for each other. Pure. */
import { type DagEdge, hasDefault, isErrorEdge, type NodeId, outvotedOf } from '@stormglass/core';
import { drawCommands, edgeBetween, isDashed } from '../../base/document/lines.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { situationText } from './edge-words.ts';
import { type Mark, type QuickFix, removeCommand, sourceOf } from './mark.ts';
import type { PathAnalysis } from './path-analysis.ts';
import { requireCommands } from './sentence.ts';
import { carriedText, originKey, originsOf } from './value-origins.ts';
import { storedFormOf } from '../../base/document/forms.ts';

/** The first two lines that can bring different values in one run. A handler is meant for any failure. */
function clashOf(paths: PathAnalysis, node: NodeId, lines: readonly DagEdge[]) {
  const runs = paths.possible.runs(node);
  const clashes = (edgeA: DagEdge, edgeB: DagEdge): boolean =>
    !(isErrorEdge(edgeA) && isErrorEdge(edgeB)) &&
    originsOf(paths, edgeA).some((a) =>
      originsOf(paths, edgeB).some(
        (b) => originKey(a) !== originKey(b) && paths.can(runs, a.runs, b.runs),
      ),
    );
  for (const [at, first] of lines.entries()) {
    const second = lines.slice(at + 1).find((other) => clashes(first, other));
    if (second !== undefined) return [first, second];
  }
  return [];
}

/** The fix that limits a line to an outcome of its node in which the other line brings nothing. */
function narrowingFixes(paths: PathAnalysis, line: DagEdge, other: DagEdge): QuickFix[] {
  if (line.when !== undefined || paths.node(line.from)?.wait !== undefined) return [];
  return paths.possible
    .edgesFrom(line.from)
    .filter(
      (edge) => /when|else/u.test(outputKindOf(edge)) && paths.possible.areExclusive(edge, other),
    )
    .slice(0, 1)
    .map((outcome) => ({
      kind: 'edit',
      label: `From ${line.from} only ${situationText(paths, outcome)}`,
      commands: [removeCommand([line]), ...drawCommands([{ ...line, when: outcome.when }])],
    }));
}

/** The ports that two different values can reach in one run. */
export function twoValuesMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const ports = Map.groupBy(paths.possible.edgesInto(node), ({ parameter }) => parameter);
  return [...ports].flatMap(([parameter, lines]): Mark | [] => {
    if (parameter === undefined || lines.length < 2) return [];
    const isRefused = paths.document.edges.every(({ when }) => when === undefined);
    const [first, second] = isRefused ? lines : clashOf(paths, node, lines);
    if (first === undefined || second === undefined) return [];
    const keep = (kept: DagEdge, other: DagEdge): QuickFix => ({
      kind: 'edit',
      label: `Keep only ${kept.from === other.from ? paths.labelOf(kept) : kept.from}`,
      commands: [removeCommand([other])],
    });
    const effect = isRefused ? 'The DAG cannot run like this.' : 'Only the first of them counts.';
    return {
      ...{ kind: 'two-values', node, subject: `.${parameter}`, isRefused },
      headline: [`${node} gets two values`, `for \`${parameter}\``],
      title: `Two lines lead to \`${parameter}\``,
      text: `One run can bring both ${carriedText(first)} and ${carriedText(second)}. ${effect}`,
      fixes: [
        ...narrowingFixes(paths, first, second),
        ...narrowingFixes(paths, second, first),
        keep(first, second),
        keep(second, first),
      ],
    };
  });
}

/** The lines from an outcome into a port that has a fixed value. Most are meant only to say when. */
export function replacedMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const target = paths.node(node);
  return paths.possible.edgesInto(node).flatMap((line): Mark | [] => {
    const { parameter, when } = line;
    if (when === undefined || parameter === undefined || !target || !hasDefault(target, parameter))
      return [];
    const dashed = edgeBetween(paths.document, sourceOf(paths, line), {
      node,
      parameter: undefined,
    });
    const commands = [removeCommand([line]), ...drawCommands([dashed])];
    return {
      kind: 'replaced',
      node,
      subject: `.${parameter}`,
      headline: [`${node} loses its \`${parameter}\``, situationText(paths, line)],
      title: `${paths.labelOf(line)} replaces the fixed value of \`${parameter}\``,
      text: `The line ends on the dot of \`${parameter}\`, which therefore gets ${carriedText(line)}.`,
      fixes: [{ kind: 'edit', label: 'Only say when', commands }],
    };
  });
}

const isOnlyAfter = (edge: DagEdge): boolean => isDashed(edge) && edge.when === undefined;

/** A line that the node can do without, because a default or a line that only orders it is enough. */
export function notNeededMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const lines = paths.possible.edgesInto(node);
  if (lines.length < 2 || lines.every(isErrorEdge)) return [];
  return lines.flatMap((line): Mark | [] => {
    const { by } = outvotedOf(paths.possible, line) ?? {};
    if (by === undefined) return [];
    const { from, parameter } = line;
    // Among blocks, the panel asks whether a node needs all of its lines.
    if (
      parameter === undefined &&
      paths.document.nodes.some((candidate) => storedFormOf(candidate))
    )
      return [];
    const needed = parameter === undefined ? [line, by].filter(isOnlyAfter) : [line];
    if (needed.length === 0 || (parameter !== undefined && parameter === by.parameter)) return [];
    const situation = situationText(paths, line);
    return {
      ...{ kind: 'not-needed', node, subject: from },
      headline: [`${node} runs not only`, situation],
      title: `${node} does not need the line from ${from}`,
      text:
        parameter === undefined
          ? `Any one line is enough, and ${node} also runs ${situationText(paths, by)}.`
          : `If that line brings nothing, ${node} runs with the default of \`${parameter}\`.`,
      fixes: [
        {
          kind: 'edit',
          label: `Run it only ${situation}`,
          commands: requireCommands(needed, true),
        },
        {
          kind: 'edit',
          label: 'Let it run without that line',
          commands: requireCommands(parameter === undefined ? [line, by] : [line], false),
        },
      ],
    };
  });
}
