/** The rows of a card, and where its ports and its ways out stand. Its size follows from those. Pure. */
import { calleeOf, type DagEdge, type DagNode, hasDefault, portsNamedBy } from '@stormglass/core';
import type { Card } from '../../../base/blocks/drawing.ts';
import type { Look } from '../../../base/blocks/looks.ts';
import { endText, type Outcome } from '../../../base/blocks/outcomes.ts';
import { type Part, verb } from '../../../base/blocks/parts.ts';
import type { Callee } from '../../../base/document/callees.ts';
import { offeredPorts } from '../../../base/document/forms.ts';
import type { OutcomeSize } from '../../../base/graph/downward-layout.ts';
import { BRANCH_WIDTH, GRID } from '../../../base/graph/node-geometry.ts';
import type { Route } from '../../../base/graph/route-path.ts';
import { shortExpression } from '../../../base/text/conditions.ts';
import { countText, ttlText } from '../../../base/text/format-amount.ts';
import { emsOf, linesOf } from './text-width.ts';

/** The style sheet gets these from the card. `rail` is the middle of the icon, where lines come and go. */
export const MEASURES = { rail: 24, title: 48, row: 24, indent: 46, foot: 56, loop: 40, pill: 12 };

/** A narrower card has its run in two rows, and its outcomes at its side. */
export const WIDE_MIN = BRANCH_WIDTH;
const TITLE_LINES_MAX = 4;
const ASIDE_LENGTH_MAX = 20;

export interface Said {
  readonly look: Look;
  readonly parts: readonly Part[];
  readonly brief: readonly Part[];
}

export interface PortGeometry {
  readonly name: string;
  /** From the card's top, as all measures here. */
  readonly y: number;
  /** Those into it, whether drawn as a line or as a chip. */
  readonly edges: readonly DagEdge[];
  readonly isOptional: boolean;
  /** Nothing in the DAG fills it, so the caller does. */
  readonly isOpen: boolean;
  /** An edge or an option names it, although the function has no such parameter any more. */
  readonly isGone: boolean;
}

export interface ExitGeometry {
  readonly outcome: Outcome;
  readonly hasLine: boolean;
  readonly side: 'bottom' | 'right';
  /** At the side, where its lines begin. At the bottom, the middle of its label, which the scene places. */
  readonly x: number;
  readonly y: number;
  /** At the bottom: the way from the card's border to that point. */
  readonly stem: Route;
}

export interface CardGeometry {
  readonly width: number;
  readonly height: number;
  readonly isWide: boolean;
  readonly isRunInOneRow: boolean;
  /** A card with code of its own has its name here. */
  readonly said: Said;
  readonly isNamed: boolean;
  /** The height of the line *For each* above a node with `each`. */
  readonly loop: number;
  readonly title: number;
  /** A few words at the title's right end. */
  readonly aside: string;
  readonly ports: readonly PortGeometry[];
  readonly exits: readonly ExitGeometry[];
  /** Options that have a row each, from `factsTop` on. */
  readonly facts: readonly string[];
  readonly factsTop: number;
  /** The height of the last rows, with the example or the run. */
  readonly foot: number;
  readonly footTop: number;
}

export interface GeometryInput {
  readonly card: Card;
  readonly look: Look;
  /** Absent for a card with code of its own. */
  readonly said: Said | undefined;
  readonly callee: Callee | undefined;
  readonly width: number;
  readonly isStacked: boolean;
  readonly hasRun: boolean;
  readonly hasRunTwice?: boolean;
  /** The edges into the card's node. */
  readonly edges: readonly DagEdge[];
  /** The ids of its outcomes with a line. */
  readonly leaving: readonly string[];
}

export const upToGrid = (value: number): number => Math.ceil(value / GRID) * GRID;

const hasPorts = ({ form, kind }: Card): boolean => form === undefined && kind !== 'wait';

export const portNamesOf = (card: Card, callee: Callee | undefined): readonly string[] =>
  hasPorts(card) ? offeredPorts(callee?.parameters ?? []) : [];

function portsOf({ card, callee, edges }: GeometryInput, top: number): PortGeometry[] {
  if (!hasPorts(card)) return [];
  const named = portsNamedBy(card.node).map(([, port]) => port);
  const used = [...edges.flatMap(({ parameter }) => parameter ?? []), ...offeredPorts(named)];
  return [...new Set([...portNamesOf(card, callee), ...used])].map((name, row) => {
    const own = edges.filter(({ parameter }) => parameter === name);
    return {
      name,
      y: top + (row + 0.5) * MEASURES.row,
      edges: own,
      isOptional: callee?.optional?.includes(name) === true,
      isOpen: own.length === 0 && !hasDefault(card.node, name),
      isGone: callee !== undefined && !callee.parameters.includes(name),
    };
  });
}

function factsOf({ retry, timeoutMs, repeat, wait }: DagNode, isNamed: boolean): string[] {
  const timeout = wait?.timeoutMs === undefined ? 'a year' : ttlText(wait.timeoutMs);
  return [
    wait !== undefined && isNamed && `waits up to ${timeout}`,
    retry !== undefined && countText(retry.maxRetries + 1, 'try', 'tries'),
    timeoutMs !== undefined && `at most ${timeoutMs / 1000} s`,
    repeat !== undefined && `while ${shortExpression(repeat.while)}`,
    repeat?.waitMs !== undefined && `${ttlText(repeat.waitMs)} between rounds`,
  ].filter((text) => text !== false);
}

export const pillWidth = (outcome: Outcome): number =>
  20 +
  13 * emsOf(outcome.label) +
  (outcome.end === undefined ? 0 : 5 + 12 * emsOf(endText(outcome)));

/** A label's type grows as the canvas zooms out, so the layout leaves it this much more room. */
const PILL_GROWTH = 1.25;

/** Whether an exit is the plain one of a card whose lines leave fields of its result, and so no end. */
export const isBypassed = (
  { outcome, hasLine }: ExitGeometry,
  exits: readonly ExitGeometry[],
): boolean =>
  outcome.label === '' &&
  !hasLine &&
  exits.some((other) => other.hasLine && other.outcome.output.when === undefined);

/** The exits at a card's bottom, with the room for their labels. */
export const outcomeSizesOf = ({ exits }: CardGeometry): OutcomeSize[] =>
  exits
    .filter((exit) => exit.side === 'bottom' && !isBypassed(exit, exits))
    .map(({ outcome }) => ({
      id: outcome.id,
      labelWidth: outcome.label === '' ? 0 : Math.ceil(PILL_GROWTH * pillWidth(outcome)),
    }));

/** @param inner the height of what a box holds */
export function geometryOf(input: GeometryInput, inner = 0): CardGeometry {
  const { card, width, isStacked, hasRun, leaving } = input;
  const { node, outcomes, box, kind } = card;
  const [isWide, isNamed] = [width >= WIDE_MIN, input.said === undefined];
  const name = [verb(card.id)];
  const said = input.said ?? { look: input.look, parts: name, brief: name };
  const loop = node.each !== undefined && kind !== 'each' && box === undefined ? MEASURES.loop : 0;
  const all = box === undefined ? factsOf(node, isNamed) : [];
  const isAside = isWide && kind !== 'each' && all.join(', ').length <= ASIDE_LENGTH_MAX;
  const callee =
    isNamed && node.wait === undefined && calleeOf(node) !== card.id ? calleeOf(node) : '';
  const aside = isAside && all.length > 0 ? all.join(', ') : callee;
  const taken = isAside ? 12.5 * emsOf(all.join(', ')) : 0;
  const room = width - MEASURES.indent - 12 - taken - (loop > 0 ? 2 * GRID : 0);
  const lines = Math.min(TITLE_LINES_MAX, linesOf(said.parts, room));
  const title = MEASURES.title + (lines - 1) * MEASURES.row;
  const top = loop + title - MEASURES.row / 6;
  const ports = portsOf(input, top);
  const isBelow = isStacked && (isWide || outcomes.every(({ label }) => label === ''));
  // The plain result shares the first port's row.
  const first = outcomes[0]?.label === '' ? 0 : -1;
  const rowOf = (at: number) =>
    at === first ? 0 : Math.max(first + 1, ports.length) + at - first - 1;
  const rows = Math.max(ports.length, isBelow ? 0 : rowOf(outcomes.length - 1) + 1);
  const facts = isAside || kind === 'each' ? [] : all;
  const factsTop = top + rows * MEASURES.row;
  const example = isStacked && kind !== 'each' ? MEASURES.row : 0;
  // A wait's question and its buttons need more than one row of a card that stands beside others.
  const isRunInOneRow = isWide && (kind !== 'wait' || width > BRANCH_WIDTH);
  const ofRun = isRunInOneRow && input.hasRunTwice !== true ? MEASURES.row : MEASURES.foot;
  const foot = hasRun && box === undefined && kind !== 'each' ? ofRun : example;
  const below = (isRunInOneRow && hasRun && kind === 'wait' ? GRID : 0) + (loop > 0 ? GRID : 0);
  const height = upToGrid(factsTop + facts.length * MEASURES.row + inner + foot + below + 4);
  const exits = outcomes.map((outcome, at): ExitGeometry => ({
    ...{ outcome, hasLine: leaving.includes(outcome.id), stem: [] },
    ...(isBelow
      ? { side: 'bottom', x: MEASURES.rail, y: height }
      : { side: 'right', x: width, y: top + (rowOf(at) + 0.5) * MEASURES.row }),
  }));
  return {
    width,
    height,
    isWide,
    isRunInOneRow,
    said,
    isNamed,
    loop,
    title,
    aside,
    ports,
    exits,
    facts,
    factsTop,
    foot,
    footTop: height - foot - below,
  };
}

export const hasPills = ({ exits }: Pick<CardGeometry, 'exits'>): boolean =>
  exits.some(({ side, outcome }) => side === 'bottom' && outcome.label !== '');
