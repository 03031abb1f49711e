/** The scene as React Flow's nodes and edges, with the words that a screen reader gets for each. Pure. */
import { calleeOf, type DagNode } from '@stormglass/core';
import { type Edge, type Node, Position } from '@xyflow/react';
import { type Card, type Line, START } from '../../base/blocks/drawing.ts';
import { endText } from '../../base/blocks/outcomes.ts';
import { type Part, partsText } from '../../base/blocks/parts.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { edgeKey } from '../../base/document/document.ts';
import { isUnfilled } from '../../base/document/port-chips.ts';
import type { Mark } from '../paths/mark.ts';
import type { Problem } from '../problems/find-problems.ts';
import { portPartsOf } from './measure/card-words.ts';
import type { CardGeometry, PortGeometry } from './measure/card-geometry.ts';
import type { FlowProblems } from './flow-problems.ts';
import type { Route } from '../../base/graph/route-path.ts';
import { labelOf, nameOf } from './links.ts';
import { type Placed, portOfLine, type Scene, type SceneWire } from './scene.ts';

export interface PortData extends PortGeometry {
  /** The last line into it. */
  readonly line: Line | undefined;
  /** The chips of its edges, or its fixed value. */
  readonly gets: readonly Part[];
  /** It has lost its value. */
  readonly isLost: boolean;
}

export interface CardData extends Record<string, unknown> {
  readonly placed: Placed;
  readonly ports: readonly PortData[];
  /** The first open warning of the card, or else of an earlier one that concerns it too. */
  readonly warning: Problem | undefined;
  /** Why it is amber. That is known without a run. */
  readonly problem: string | undefined;
  readonly label: string;
}

export type FlowNode = Node<CardData, 'card' | 'start'>;
export type FlowEdge = Edge<{
  readonly line: Line;
  readonly wire: SceneWire;
  readonly route: Route;
  readonly problem: string | undefined;
}>;

export interface Findings {
  /** Whether the callees have the DAGs too. */
  readonly hasDags: boolean;
  /** By callee, such as those of a function's last save. */
  readonly ofCallees: ReadonlyMap<string, string>;
  /** By card. */
  readonly faults: ReadonlyMap<string, string>;
  /** Absent until its code has loaded, which the first script does without. */
  readonly flow: FlowProblems | undefined;
}

function calleeProblemOf(node: DagNode, { ports }: CardGeometry, scene: Scene, findings: Findings) {
  const { callees } = scene.input.sketch;
  if (callees === undefined || (node.dag !== undefined && !findings.hasDags)) return undefined;
  const name = calleeOf(node);
  if (!callees.has(calleeKey(node)))
    return `There is no ${node.dag === undefined ? 'function' : 'DAG'} ${name} yet.`;
  const gone = ports.find((port) => port.isGone);
  if (gone !== undefined) return `${name} has no parameter ${gone.name} any more.`;
  return findings.ofCallees.get(calleeKey(node));
}

/** @param into the lines that lead to the card */
function describe(
  { input: { sketch } }: Scene,
  card: Card,
  geometry: CardGeometry,
  into: readonly Line[],
  ports: readonly PortData[],
): string[] {
  const { id, node, outcomes, box, isReached } = card;
  const callee =
    node.wait === undefined
      ? `${node.dag === undefined ? 'function' : 'DAG'} ${calleeOf(node)}`
      : 'a wait';
  const named = id === node.function ? id : `${id}, ${callee}`;
  const before = into
    .filter(({ port }) => port === undefined)
    .map(({ from, output }) =>
      [labelOf(sketch, { ...output, node: from }), nameOf(from)].filter(Boolean).join(' of '),
    );
  const portTexts = ports.map((port) => {
    const from = port.edges.map((edge) => edge.from).join(' or ');
    const open = port.isLost ? 'is missing' : 'from the caller';
    const given = port.isOpen ? open : `is ${partsText(port.gets)}`;
    return `${node.each === port.name ? 'each ' : ''}${port.name} ${from === '' ? given : `from ${from}`}`;
  });
  return [
    geometry.isNamed ? named : `${partsText(geometry.said.parts)}. Named ${id}`,
    box === undefined ? '' : `In ${box}`,
    before.length === 0 ? '' : `After ${before.join(', ')}`,
    isReached ? '' : 'No line leads to it, so it does not run',
    ...portTexts,
    ...outcomes.map(
      (outcome) =>
        outcome.label && [`Outcome ${outcome.label}`, endText(outcome)].filter(Boolean).join(', '),
    ),
    geometry.isNamed && geometry.aside === calleeOf(node) ? '' : geometry.aside,
    ...geometry.facts,
  ];
}

export const warningTitleOf = ({ mark, headline }: Problem): string =>
  (mark?.title ?? headline.join(' ')).replaceAll('`', '');

export function cardDataOf(scene: Scene, findings: Findings): ReadonlyMap<string, CardData> {
  const warnings = findings.flow?.warnings ?? [];
  const { sketch } = scene.input;
  const arriving = Map.groupBy(sketch.drawing.lines, ({ to }) => to);
  const dataOf = (placed: Placed): CardData => {
    const { id, card, geometry } = placed;
    const into = arriving.get(id) ?? [];
    const ports =
      card && geometry
        ? geometry.ports.map((port) => ({
            ...port,
            line: into.findLast((line) => portOfLine(line) === port.name),
            gets: portPartsOf(sketch, card, port),
            isLost: isUnfilled(sketch.document, card.node.id, port.name),
          }))
        : [];
    const warning =
      warnings.find((open) => open.card === id) ??
      warnings.find(({ mark }) => mark?.behind?.includes(id));
    const problem =
      findings.faults.get(id) ??
      (card &&
        geometry &&
        (calleeProblemOf(card.node, geometry, scene, findings) ?? findings.flow?.nodes.get(id)));
    const own =
      card && geometry
        ? describe(scene, card, geometry, into, ports)
        : ['Start', ...scene.input.start.titles.map(({ parts }) => partsText(parts))];
    const texts = [...own, problem, warning && `Marked: ${warningTitleOf(warning)}`];
    return { placed, ports, warning, problem, label: texts.filter(Boolean).join('. ') };
  };
  return new Map(scene.cards.map((placed) => [placed.id, dataOf(placed)]));
}

/** React Flow draws an edge only between two handles. The routes say where a line really runs. */
const HANDLES: NonNullable<FlowNode['handles']> = [
  { type: 'target', position: Position.Top, x: 0, y: 0 },
  { type: 'source', position: Position.Top, x: 0, y: 0 },
];

/** @param isTabStop it is the one card in the tab order */
export function flowNodeOf(
  scene: Scene,
  { id, x, y, width, height, box }: Placed,
  data: CardData,
  selected: boolean,
  isTabStop: boolean,
): FlowNode {
  return {
    ...{ id, data, selected, width, height, measured: { width, height }, handles: HANDLES },
    type: id === START ? 'start' : 'card',
    position: { x, y },
    draggable:
      id === START ? scene.input.sketch.drawing.start.receiver !== undefined : box === undefined,
    zIndex: box === undefined ? 2 : 3,
    ariaRole: 'group',
    ariaLabel: data.label,
    domAttributes: { tabIndex: isTabStop ? 0 : -1, 'aria-current': selected },
  };
}

export function flowEdgeOf(
  scene: Scene,
  data: Omit<NonNullable<FlowEdge['data']>, 'problem'>,
  problems: FlowProblems | undefined,
  selected: boolean,
): FlowEdge {
  const { key, from, output, to, port, edges } = data.line;
  const label = labelOf(scene.input.sketch, { ...output, node: from });
  const texts = [
    port === undefined
      ? `${to} comes after ${nameOf(from)}`
      : `${nameOf(from)} feeds ${to}, parameter ${port}`,
    label && `by the outcome ${label}`,
    edges.some(({ required }) => required === true) && 'required',
  ];
  const [problem] = edges.flatMap((edge) => problems?.edges.get(edgeKey(edge)) ?? []);
  return {
    ...{ id: key, type: 'line', source: from, target: to, selected },
    ariaLabel: texts.filter(Boolean).join(', '),
    data: { ...data, problem },
  };
}

/** The lines that marks miss. */
export const missingLinesOf = ({ input: { sketch } }: Scene, marks: readonly Mark[] = []): Line[] =>
  marks.flatMap(({ missing }) => {
    if (missing === undefined) return [];
    const [from = '', to = ''] = [missing.from, missing.to].map((id) =>
      sketch.drawing.ownerOf.get(id),
    );
    const output =
      sketch.card(from)?.outcomes.find((outcome) => outcome.output.when === missing.when)?.output ??
      {};
    return {
      key: `missing:${edgeKey(missing)}`,
      from,
      to,
      output,
      port: missing.parameter,
      edges: [],
    };
  });
