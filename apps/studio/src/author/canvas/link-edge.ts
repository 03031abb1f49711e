/** The edge between an output and a target. Pure. */
import type { DagEdge, NodeId } from '@stormglass/core';
import { type Output, outputOf } from '../../base/document/outputs.ts';
import type { LinkTarget } from './interaction-store.ts';

export type LinkSource = { readonly node: NodeId } & Output;

export const linkEdge = (source: LinkSource, { node, parameter }: LinkTarget): DagEdge => ({
  from: source.node,
  to: node,
  ...(parameter === undefined ? {} : { parameter }),
  ...outputOf(source),
});
