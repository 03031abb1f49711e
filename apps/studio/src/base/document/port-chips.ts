/**
 * The chips in the ports of functions, sub-DAGs and waits. Like a block's, such a chip has an edge only
 * while the lines put its source before it, since that edge would otherwise start the node. Pure.
 */
import { type DagEdge, hasDefault, isErrorEdge, parseCondition } from '@stormglass/core';
import type { Command } from './command.ts';
import { type DagDocument, edgeKey, type UnfilledPort } from './document.ts';
import { Precedence } from './field-edges.ts';
import { chipAt, type FieldChip } from './form-values.ts';
import { drawCommands, isDashed } from './lines.ts';
import { nodeIn } from './outputs.ts';

/** The field that an edge brings, if its `value` is a plain path. */
export function chipOfEdge(edge: DagEdge): FieldChip | undefined {
  const isError = isErrorEdge(edge);
  const parsed = parseCondition(edge.value ?? (isError ? 'error' : 'result'));
  const expression = parsed.ok && 'expression' in parsed.condition && parsed.condition.expression;
  if (expression === false || expression.kind !== 'path') return undefined;
  return chipAt({ node: edge.from, isError, names: expression.names.slice(1).map(String) });
}

export const withoutPort = ({ parameter: _port, value: _value, ...edge }: DagEdge): DagEdge => edge;

export const unfilledCommand = (ports: readonly UnfilledPort[]): Command => ({
  type: 'set-unfilled',
  ports,
});

const canCome = (precedence: Precedence, chip: DagEdge): boolean =>
  precedence.edgeOfField(chip.from, isErrorEdge(chip), chip.to) !== undefined;

/**
 * The chips whose source no longer comes before them.
 * @param chips the chips' edges before the edit that has led to `after`
 */
export function lostChipsOf(chips: ReadonlySet<DagEdge>, after: DagDocument): DagEdge[] {
  const precedence = new Precedence({
    nodes: after.nodes,
    edges: after.edges.filter((edge) => !chips.has(edge)),
  });
  return [...chips].filter((chip) => after.places.has(chip.to) && !canCome(precedence, chip));
}

/** Takes their edges from the chips that are lost. */
export function lostChipCommands(chips: ReadonlySet<DagEdge>, after: DagDocument): Command[] {
  const lost = lostChipsOf(chips, after);
  const ports = lost.map((chip) => ({ node: chip.to, port: chip.parameter ?? '', chip }));
  return lost.length === 0
    ? []
    : [
        { type: 'remove', nodes: [], edges: lost.map(edgeKey) },
        unfilledCommand([...(after.unfilled ?? []), ...ports]),
      ];
}

/** Without an edge that only orders, a chip's edge alone would start its node. */
function orderingCommands(precedence: Precedence, node: string): Command[] {
  const edges = precedence.linesInto(node);
  const lines = edges.filter((edge) => edge.required !== false || !precedence.isImplied(edge));
  return edges.some(isDashed) ? [] : drawCommands(lines.map(withoutPort));
}

/** Keeps the chips' edges in step with the lines that a gesture has changed. */
export function portChipCommands(before: DagDocument, after: DagDocument): Command[] {
  const precedence = new Precedence(after);
  const unfilled = (after.unfilled ?? []).filter(({ node, port, chip }) => {
    const stored = nodeIn(after, node);
    const isFixed = chip === undefined && stored !== undefined && hasDefault(stored, port);
    return !isFixed && precedence.linesInto(node).every(({ parameter }) => parameter !== port);
  });
  const back = unfilled.flatMap(({ chip }) => (chip && canCome(precedence, chip) ? chip : []));
  // A stored DAG that has never had such an edge runs as it is.
  const wasOrdered = new Set(before.edges.filter(isDashed).map(({ to }) => to));
  const kept = precedence.lines.filter(
    (edge) => edge.required === false && wasOrdered.has(edge.to) && precedence.isImplied(edge),
  );
  return [
    ...[...kept, ...back.filter(({ required }) => required === false)].flatMap(({ to }) =>
      orderingCommands(precedence, to),
    ),
    ...drawCommands(back),
    unfilledCommand(unfilled.filter(({ chip }) => chip === undefined || !back.includes(chip))),
  ];
}

export const isUnfilled = ({ unfilled }: DagDocument, node: string, port: string): boolean =>
  unfilled?.some((one) => one.node === node && one.port === port) === true;
