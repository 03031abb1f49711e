/**
 * The two kinds of line. A solid one is an edge with a parameter, and brings a value. A dashed one has none,
 * and says when its node runs. Pure.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
import type { Command } from './command.ts';
import { edgeFrom, nodeIn, type Output, type WithOutputs } from './outputs.ts';

export type LinkSource = { readonly node: NodeId } & Output;

/** A port, or without one the node's sentence. */
export interface LinkTarget {
  readonly node: NodeId;
  readonly parameter: string | undefined;
}

export const isDashed = ({ parameter }: DagEdge): boolean => parameter === undefined;

/** The one edge between an output and a target. */
export const edgeBetween = (
  document: WithOutputs,
  source: LinkSource,
  { node, parameter }: LinkTarget,
): DagEdge =>
  edgeFrom(
    nodeIn(document, source.node),
    { from: source.node, to: node, ...(parameter === undefined ? {} : { parameter }) },
    source,
  );

/** The lines of one drag. An outcome always says when, and at a port it also brings its value. */
export function linesOf(document: WithOutputs, source: LinkSource, target: LinkTarget): DagEdge[] {
  const isBoth = source.when !== undefined && target.parameter !== undefined;
  const targets = isBoth ? [{ ...target, parameter: undefined }, target] : [target];
  return targets.map((to) => edgeBetween(document, source, to));
}

/** The order in which these commands are applied changes nothing. */
export const drawCommands = (lines: readonly DagEdge[]): Command[] =>
  lines.map((edge) => ({ type: 'connect', edge, isSorted: true }));
