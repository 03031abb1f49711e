/**
 * The rows of a node in Edit: its sentence, ports on the left, outputs on the right, options below. Pure.
 */
import {
  type DagEdge,
  type DagNode,
  isErrorEdge,
  type NodeId,
  portsNamedBy,
} from '@stormglass/core';
import type { Callee } from '../../base/document/callees.ts';
import { edgeKey, type EdgeKey } from '../../base/document/document.ts';
import {
  labelAmong,
  type Output,
  outputId,
  outputOfEdge,
  outputsAmong,
  RESULT_PORT,
  whensAmong,
} from '../../base/document/outputs.ts';
import { type OutputKind, outputKindOf, shortExpression } from '../../base/text/conditions.ts';
import type { GraphNode } from '../../base/graph/graph-model.ts';
import { countText, ttlText } from '../../base/text/format-amount.ts';
import { SENTENCE_ROWS } from '../../base/graph/node-geometry.ts';
import { passesQuestion, waitOutcomeOf } from '../../base/text/wait-outcomes.ts';
import { offeredPorts } from '../../base/document/templates.ts';
import { blockOf } from '../../base/picture/block-look.ts';
import { type PortTag, portTagOf, tagLength } from './port-tag.ts';

export interface PortModel {
  readonly name: string;
  /** Its function has a default for it. No port of a wait is called so, although all may stay empty. */
  readonly isOptional: boolean;
  /** The nodes that feed it. */
  readonly from: readonly NodeId[];
  /** The edge that a drag from the port takes along. */
  readonly edge: EdgeKey | undefined;
  /** Named by an edge or an option although the function has no such parameter any more. */
  readonly isGone: boolean;
  readonly isEach: boolean;
  /** Its fixed value, or what a line brings in place of that. */
  readonly tag: PortTag | undefined;
}

export interface OutputModel {
  readonly id: string;
  readonly output: Output;
  readonly kind: OutputKind;
  readonly text: string;
  /** Stands before it, such as `ends here`. */
  readonly note: string | undefined;
  /** `missing` if a mark misses a line from it. */
  readonly state: 'connected' | 'loose' | 'missing';
  /** It is a condition or a field that the user has written. */
  readonly isTyped: boolean;
  /** Counted from below the title, like `top`. */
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
  /** The rows of the sentence, which need not be whole. The first port stands below them. */
  readonly top: number;
  readonly sentenceLines: number;
  /** The rows of ports and outputs. */
  readonly portRows: number;
  /** All between the title and the foot. */
  readonly rows: number;
}

/** The characters that a port and an output can share in one row. A tag's padding counts as two. */
const ROW_LENGTH = 23;

/** From afar, a port whose name and tag are longer would be cut beside the result. */
const SHARING_LENGTH_MAX = 10;

function lengthOf({ name, tag, isOptional, isEach }: PortModel): number {
  const words = tag ? tagLength(tag.parts) + 2 : isOptional ? 'optional'.length + 2 : 0;
  return name.length + (isEach ? 6 : 0) + words;
}

function portsOf({ node, ports, inputs }: GraphNode<DagNode>, callee: Callee | undefined) {
  const named = portsNamedBy(node).map(([, port]) => port);
  const all = [...new Set([...ports.map(({ name }) => name), ...named])];
  const offered = new Set(offeredPorts(all));
  const declared = new Set(callee?.parameters);
  const optional = new Set(callee?.optional);
  const edges = Map.groupBy(inputs, ({ parameter }) => parameter);
  const names = all.filter((name) => offered.has(name) || edges.has(name));
  return names.map((name): PortModel => {
    const last = edges.get(name)?.at(-1);
    return {
      name,
      isOptional: optional.has(name) && node.wait === undefined,
      from: edges.get(name)?.map(({ from }) => from) ?? [],
      edge: last && edgeKey(last),
      isGone: callee !== undefined && !declared.has(name),
      isEach: node.each === name,
      tag: portTagOf(node, name, edges.get(name) ?? [], blockOf(node) !== undefined),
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

/** The characters that a line of the sentence has, also when the canvas is zoomed out a little. */
const LINE_LENGTH = 21;
const LINES_MAX = 5;
/** The rows that each line after the second adds. */
const LINE_ROWS = 0.75;

function linesOfText(text: string): number {
  let [lines, length] = [1, -1];
  for (const word of text.split(' ')) {
    const fits = length + 1 + word.length <= LINE_LENGTH;
    [lines, length] = fits ? [lines, length + 1 + word.length] : [lines + 1, word.length];
  }
  return Math.min(LINES_MAX, Math.max(2, lines));
}

/** The consequence of an answer or a time-out that no line leaves. */
function noteOf(node: DagNode, output: Output, { outgoing, added }: Exits): string | undefined {
  const whens = whensAmong(added, outgoing);
  const labelOf = ({ when }: Output) => waitOutcomeOf(node, when, whens)?.label;
  const { errors = [], answers = [] } = Object.groupBy(outgoing, (edge) =>
    isErrorEdge(edge) ? 'errors' : 'answers',
  );
  const label = passesQuestion(node) ? labelOf(output) : undefined;
  if (label === undefined || answers.some((edge) => labelOf(edge) === label)) return undefined;
  if (outputKindOf(output) === 'timeout')
    return errors.length > 0 ? 'is an error' : 'fails the run';
  // Any other line may be taken after this answer too.
  const isEnd = node.repeat === undefined && answers.every((edge) => labelOf(edge) !== undefined);
  return isEnd ? 'ends here' : undefined;
}

/** The edges and outputs that leave a node. */
interface Exits {
  readonly outgoing: readonly DagEdge[];
  readonly added: readonly Output[] | undefined;
  /** The lines that marks miss. */
  readonly missing?: readonly DagEdge[] | undefined;
}

/** From the top, where the dashed lines end. */
const KINDS_IN_ROWS: readonly OutputKind[] = ['when', 'else', 'timeout', 'always', 'error'];

function outputModelsOf(node: DagNode, exits: Exits): Omit<OutputModel, 'row'>[] {
  const { outgoing, added, missing = [] } = exits;
  const left = (edges: readonly DagEdge[]) => edges.map((edge) => outputOfEdge(node, edge));
  const [connected, missed] = [outgoing, missing].map(
    (edges) => new Set(left(edges).map(outputId)),
  );
  const whens = whensAmong(added, outgoing);
  const outputs = [...outputsAmong(node, added, outgoing), ...left(missing)];
  return Array.from(
    new Map(outputs.map((output) => [outputId(output), output])),
    ([id, output]) => {
      const kind = outputKindOf(output);
      const isNamed =
        waitOutcomeOf(node, output.when, whens) !== undefined || output.when === 'error';
      const unmarked = connected?.has(id) === true ? 'connected' : 'loose';
      return {
        ...{
          id,
          output,
          kind,
          text: labelAmong(node, output, whens),
          note: noteOf(node, output, exits),
        },
        state: missed?.has(id) === true ? 'missing' : unmarked,
        isTyped: kind !== 'else' && kind !== 'timeout' && !isNamed,
      } as const;
    },
  ).toSorted((a, b) => KINDS_IN_ROWS.indexOf(a.kind) - KINDS_IN_ROWS.indexOf(b.kind));
}

/** Each output takes the next row in which the port leaves it room. */
export function nodeFaceOf(
  model: GraphNode<DagNode>,
  callee: Callee | undefined,
  exits: Exits,
  sentence = '',
): NodeFace {
  const ports = portsOf(model, callee);
  const sentenceLines = linesOfText(sentence);
  const top = SENTENCE_ROWS + LINE_ROWS * (sentenceLines - 2);
  let next = 0;
  const outputs = outputModelsOf(model.node, exits).map((output): OutputModel => {
    const isTight = (port: PortModel | undefined): boolean => {
      if (port === undefined) return false;
      if (output.id !== RESULT_PORT) return lengthOf(port) + output.text.length + 2 > ROW_LENGTH;
      if (port.tag && port.name.length + tagLength(port.tag.parts) > SHARING_LENGTH_MAX)
        return true;
      // A long name alone is cut beside the result, as in a plain DAG.
      return port.isEach && lengthOf(port) + 5 > ROW_LENGTH;
    };
    while (isTight(ports[next])) next += 1;
    return { ...output, row: top + next++ };
  });
  const options = optionsOf(model.node);
  const portRows = Math.max(ports.length, next);
  return {
    ports,
    outputs,
    options,
    top,
    sentenceLines,
    portRows,
    rows: top + portRows + options.length,
  };
}
