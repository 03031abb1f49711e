/** Says in a few lines how a draft differs from the published DAG. Pure. */
import type { DagDetail } from '@stormglass/contract';
import { canonicalJson, settingLinesOf } from '@stormglass/core';
import { drawingOf, START } from '../../base/blocks/drawing.ts';
import { boxesOf } from '../../base/blocks/drawn-names.ts';
import { type Change, dagChangesOf } from '../../base/diff/dag-changes.ts';
import { levelOf } from '../../base/document/document.ts';
import { storedFormOf } from '../../base/document/forms.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { capital, namesText } from '../../base/text/phrases.ts';

const timeText = (ms: number | undefined): string =>
  ms === undefined ? 'the default' : durationText(ms * 1_000);

function settingLines(before: DagDetail, after: DagDetail): string[] {
  // The level has a line of its own.
  const earlier = settingLinesOf({ ...before, consistency: after.consistency });
  const later = settingLinesOf(after);
  const changed = [...new Set(earlier).symmetricDifference(new Set(later))];
  // A line is a label, and then a value as JSON or as one word.
  const labels = new Set(changed.map((line) => line.replace(/ (?:[{["].*|\S+)$/u, '')));
  return labels.size === 0 ? [] : [`Settings: ${[...labels].join(', ')}`];
}

/** For each pair of cards with a line, the outcomes from which their lines leave. */
function drawnLinesOf(dag: DagDetail): Map<string, string> {
  const { lines, start } = drawingOf(dag);
  const nameOf = (id: string) => (id === START ? (start.receiver?.id ?? id) : id);
  const byPair = Map.groupBy(lines, ({ from, to }) => `${nameOf(from)} → ${to}`);
  return new Map(
    Array.from(byPair, ([name, group]) => [
      name,
      canonicalJson([...new Set(group.map(({ output }) => output.when ?? ''))].toSorted()),
    ]),
  );
}

/** @param before `undefined` if the DAG is new */
export function changeLinesOf(before: DagDetail | undefined, after: DagDetail): string[] {
  const level = levelWords(levelOf(after));
  if (before === undefined) {
    const { cardById, start } = drawingOf(after);
    const drawn = cardById.size + Number(start.receiver !== undefined);
    return [`${countText(drawn, 'node')}, at the level ${level}`];
  }
  const { nodes, edges } = dagChangesOf(before, after, []);
  // The three nodes of a For each are one box to its author.
  const boxes = [...boxesOf(after), ...boxesOf(before)];
  const drawnId = (id: string) => boxes.find((box) => box.nodes.includes(id))?.id ?? id;
  const drawnEdges = edges
    .map((edge) => ({ ...edge, from: drawnId(edge.from), to: drawnId(edge.to) }))
    .filter(({ from, to }) => from !== to);
  // The edges behind a line change when a chip does, but the line is drawn as before.
  const [oldLines, newLines] = [before, after].map(drawnLinesOf);
  const isRedrawn = (name: string) => oldLines?.get(name) !== newLines?.get(name);
  const blocks = new Set(
    after.nodes.flatMap((node) => (storedFormOf(node) ? drawnId(node.id) : [])),
  );
  const isOfBlock = new Set(
    drawnEdges.flatMap(({ from, to }) => (blocks.has(to) ? `${from} → ${to}` : [])),
  );
  const line = (change: Change, noun: string, names: readonly string[]) =>
    names.length === 0
      ? []
      : `${capital(change)} ${noun}${names.length > 1 ? 's' : ''}: ${namesText(names)}`;
  const lines = [
    levelOf(before) === levelOf(after) ? [] : `Level: ${levelWords(levelOf(before))} → ${level}`,
    before.timeoutMs === after.timeoutMs
      ? []
      : `Timeout: ${timeText(before.timeoutMs)} → ${timeText(after.timeoutMs)}`,
    settingLines(before, after),
    ...(['added', 'changed', 'removed'] as const).map((change) =>
      line(change, 'node', [
        ...new Set(nodes.flatMap((node) => (node.change === change ? drawnId(node.node.id) : []))),
      ]),
    ),
    ...(['added', 'removed'] as const).map((change) =>
      line(change, 'line', [
        ...new Set(
          drawnEdges
            .flatMap((edge) => (edge.change === change ? `${edge.from} → ${edge.to}` : []))
            .filter((name) => isRedrawn(name) || !isOfBlock.has(name)),
        ),
      ]),
    ),
  ].flat();
  if (lines.length > 0) return lines;
  const isMoved = canonicalJson(before.layout ?? {}) !== canonicalJson(after.layout ?? {});
  const isReordered = canonicalJson(before.edges) !== canonicalJson(after.edges);
  return isReordered
    ? ['The order of its lines']
    : isMoved
      ? ['Only the drawing: places and notes']
      : [];
}
