/**
 * The rows of a node on the canvas: ports on the left, outputs on the right, options below. Pure.
 */
import { type DagNode, hasDefault, type NodeId, portsNamedBy } from '@stormglass/core';
import type { Callee } from '../../base/document/callees.ts';
import { edgeKey, type EdgeKey } from '../../base/document/document.ts';
import { type Output, outputId, outputText, RESULT_PORT } from '../../base/document/outputs.ts';
import { type OutputKind, outputKindOf, shortExpression } from '../../base/text/conditions.ts';
import type { GraphNode } from '../../base/graph/graph-model.ts';
import { countText, ttlText } from '../../base/text/format-amount.ts';

export interface PortModel {
  readonly name: string;
  readonly isRequired: boolean;
  /** The nodes that feed it. */
  readonly from: readonly NodeId[];
  /** The edge that a drag from the port takes along. */
  readonly edge: EdgeKey | undefined;
  /** Named by an edge or an option although the function has no such parameter any more. */
  readonly isGone: boolean;
  readonly isEach: boolean;
  /** Its fixed value as JSON. */
  readonly fixed: string | undefined;
}

export interface OutputModel {
  readonly id: string;
  readonly output: Output;
  readonly kind: OutputKind;
  readonly text: string;
  readonly row: number;
}

export interface NodeFace {
  readonly ports: readonly PortModel[];
  readonly outputs: readonly OutputModel[];
  /** The last rows. */
  readonly options: readonly {
    readonly kind: 'retry' | 'time' | 'repeat' | 'wait';
    readonly text: string;
  }[];
  readonly rows: number;
}

/** The characters that a port and an output can share in one row. A tag's padding counts as two. */
const ROW_LENGTH = 23;

/** The characters that a port's name and its fixed value can share, also from afar. */
const PORT_LENGTH = 14;

/** A value that would be cut is only mentioned. */
export const fixedTag = ({ name, fixed }: PortModel): string | undefined =>
  fixed !== undefined && fixed.length > Math.max(5, PORT_LENGTH - name.length) ? 'default' : fixed;

function lengthOf(port: PortModel): number {
  const tag = fixedTag(port) ?? (port.isRequired ? undefined : 'optional');
  return port.name.length + (port.isEach ? 6 : 0) + (tag === undefined ? 0 : tag.length + 2);
}

function portsOf({ node, ports, inputs }: GraphNode<DagNode>, callee: Callee | undefined) {
  const named = portsNamedBy(node).map(([, port]) => port);
  const names = new Set([...ports.map(({ name }) => name), ...named]);
  const declared = new Set(callee?.parameters);
  const optional = new Set(callee?.optional);
  const edges = Map.groupBy(inputs, ({ parameter }) => parameter);
  return Array.from(names, (name): PortModel => {
    const last = edges.get(name)?.at(-1);
    return {
      name,
      isRequired: !optional.has(name),
      from: edges.get(name)?.map(({ from }) => from) ?? [],
      edge: last && edgeKey(last),
      isGone: callee !== undefined && !declared.has(name),
      isEach: node.each === name,
      fixed: hasDefault(node, name) ? JSON.stringify(node.arguments?.[name]) : undefined,
    };
  });
}

function optionsOf({ retry, timeoutMs, repeat, wait }: DagNode): NodeFace['options'] {
  const options: NodeFace['options'][number][] = [];
  if (wait !== undefined) {
    const time = wait.timeoutMs === undefined ? 'a year' : ttlText(wait.timeoutMs);
    options.push({ kind: 'wait', text: `waits up to ${time}` });
  }
  if (retry !== undefined)
    options.push({
      kind: 'retry',
      text: `up to ${countText(retry.maxRetries + 1, 'try', 'tries')}`,
    });
  if (timeoutMs !== undefined)
    options.push({ kind: 'time', text: `at most ${timeoutMs / 1000} s` });
  if (repeat !== undefined)
    options.push({ kind: 'repeat', text: `while ${shortExpression(repeat.while)}` });
  if (repeat?.waitMs !== undefined)
    options.push({ kind: 'wait', text: `${ttlText(repeat.waitMs)} between rounds` });
  return options;
}

/** Each output takes the next row in which the port leaves it room. */
export function nodeFaceOf(
  model: GraphNode<DagNode>,
  callee: Callee | undefined,
  outputs: readonly Output[],
): NodeFace {
  const ports = portsOf(model, callee);
  let next = 0;
  const placed = outputs.map((output): OutputModel => {
    const [id, text] = [outputId(output), outputText(output)];
    const isTight = (port: PortModel | undefined): boolean => {
      if (port === undefined) return false;
      if (model.node.wait !== undefined && next === 0) return true;
      if (id !== RESULT_PORT) return lengthOf(port) + text.length + 2 > ROW_LENGTH;
      // A long name alone is cut beside the result, as in a plain DAG.
      return (port.isEach || port.fixed !== undefined) && lengthOf(port) + 5 > ROW_LENGTH;
    };
    while (isTight(ports[next])) next += 1;
    return { id, output, kind: outputKindOf(output), text, row: next++ };
  });
  const options = optionsOf(model.node);
  return { ports, outputs: placed, options, rows: Math.max(ports.length, next) + options.length };
}
