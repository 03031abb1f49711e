/** Where a link can end, and what it will then do. Pure. */
import { hasDefault, isErrorEdge, type NodeId } from '@stormglass/core';
import { type Card, hasFields, START } from '../../base/blocks/drawing.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { edgeBetween, type LinkSource, type LinkTarget } from '../../base/document/lines.ts';
import { outputId, outputOfId } from '../../base/document/outputs.ts';
import { shortExpression } from '../../base/text/conditions.ts';
import { QUESTION } from '../../base/text/wait-outcomes.ts';
import { connectCommands, outerCard } from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { portNamesOf } from './measure/card-geometry.ts';
import { type Refusal, checkLine } from './connection-rule.ts';
import type { LinkEnd, TargetKind } from './interaction-store.ts';

/** The card under the pointer, with the port or the id of the outcome if the pointer is on one. */
export interface PointerTarget {
  readonly node: NodeId;
  /** Empty for the card's way in, which takes no value. */
  readonly port?: string | undefined;
  /** An outcome brings a value only on a port's dot. */
  readonly isOnDot?: boolean;
  readonly outcome?: string | undefined;
}

export interface Link {
  readonly source: LinkSource;
  readonly target: LinkTarget;
}

export const nameOf = (id: string): string => (id === START ? 'the start' : id);

export const wayOf = ({ node, when, value }: LinkSource) => ({
  from: node,
  output: outputOfId(outputId({ when, value })),
});

/** Empty for a plain way out. */
export const labelOf = (sketch: Sketch, source: LinkSource): string =>
  sketch.card(source.node)?.outcomes.find(({ id }) => id === outputId(source))?.label ?? '';

const portsOf = ({ callees }: Sketch, card: Card): readonly string[] =>
  portNamesOf(card, callees?.get(calleeKey(card.node)));

/** The answer of an *If*, and a start without fields, are of no use in a port. */
const hasValue = (sketch: Sketch, source: LinkSource): boolean =>
  sketch.exitOf(source.node) !== undefined &&
  (sketch.card(source.node)?.kind !== 'if' || isErrorEdge(source));

/** Whether a line from here is meant to bring a value too. */
export function bringsValue(sketch: Sketch, { node, when }: LinkSource): boolean {
  if (sketch.exitOf(node) === undefined) return false;
  const card = sketch.card(node);
  return when === undefined && (card === undefined || hasFields(card));
}

/** The port that a value gets unless the pointer is on one: the only one, or else the first that is empty. */
function likelyPortOf(sketch: Sketch, card: Card, source: LinkSource): string | undefined {
  const { document, drawing } = sketch;
  if (card.kind === 'wait')
    return drawing.hasBlocks || source.node === START ? undefined : 'question';
  if (!bringsValue(sketch, source)) return undefined;
  const ports = portsOf(sketch, card);
  const isEmpty = (port: string) =>
    !hasDefault(card.node, port) &&
    document.edges.every(({ to, parameter }) => to !== card.node.id || parameter !== port);
  return ports.length === 1 && !drawing.hasBlocks ? ports[0] : ports.find(isEmpty);
}

export function linkOf(sketch: Sketch, from: LinkEnd, pointerTarget: PointerTarget): Link {
  const card = outerCard(sketch, pointerTarget.node);
  const node = card?.id ?? pointerTarget.node;
  if (from.kind === 'parameter') {
    const output =
      pointerTarget.outcome === undefined
        ? card?.outcomes[0]?.output
        : outputOfId(pointerTarget.outcome);
    return { source: { node, ...output }, target: from };
  }
  const takesPort =
    from.when === undefined || pointerTarget.isOnDot === true || pointerTarget.port === '';
  const isOnPort =
    pointerTarget.port !== undefined &&
    takesPort &&
    node === pointerTarget.node &&
    hasValue(sketch, from);
  const parameter = isOnPort ? pointerTarget.port : card && likelyPortOf(sketch, card, from);
  return { source: from, target: { node, parameter: parameter === '' ? undefined : parameter } };
}

export function checkLink(sketch: Sketch, { source, target }: Link): Refusal | undefined {
  const { document, callees } = sketch;
  const isCode = [source, target].every(
    ({ node }) => sketch.card(node)?.nodes.length === 1 && !sketch.card(node)?.form,
  );
  const ofPorts = isCode
    ? checkLine(document, callees, edgeBetween(document, source, target))
    : undefined;
  const commands = connectCommands(sketch, wayOf(source), target.node, target.parameter);
  return ofPorts ?? (typeof commands === 'string' ? { reason: commands, path: [] } : undefined);
}

function valueWords({ node, when, value }: LinkSource): string {
  if (node === START) return 'the request';
  if (value === QUESTION) return `the question of ${node}`;
  if (value !== undefined) return `the field \`${shortExpression(value)}\``;
  return `the ${isErrorEdge({ when }) ? 'error' : 'result'} of ${node}`;
}

/** The sentence that says what the link will do. Backticks stand around ports and fields. */
export function linkText(sketch: Sketch, { source, target: { node, parameter } }: Link): string {
  const outcome =
    source.when === undefined ? undefined : `${node} will run on ${labelOf(sketch, source)}`;
  if (parameter === undefined)
    return `${outcome ?? `${node} will run after ${nameOf(source.node)}`}.`;
  const own = sketch.card(node)?.node;
  const instead =
    own !== undefined && hasDefault(own, parameter) ? ', in place of its fixed value' : '';
  const gets = `\`${parameter}\` will get ${valueWords(source)}${instead}.`;
  return outcome === undefined ? gets : `${outcome}, and ${gets}`;
}

/** The targets for the keyboard, in the order of cards and signatures. Ports with a line come last. */
export function targetsOf(
  sketch: Sketch,
  source: LinkSource,
  kind: TargetKind,
): readonly LinkTarget[] {
  const { cards, lines } = sketch.drawing;
  const endsOf = (card: Card): readonly (string | undefined)[] => {
    if (kind === 'after' || !hasValue(sketch, source)) return [undefined];
    if (card.kind === 'wait') return [likelyPortOf(sketch, card, source)];
    return card.form === undefined ? portsOf(sketch, card) : [undefined];
  };
  const into = ({ node, parameter }: LinkTarget) =>
    lines.filter(
      ({ to, port }) => to === node && (port === parameter || sketch.card(to)?.kind === 'wait'),
    );
  const targets = cards
    .flatMap((card) => endsOf(card).map((parameter) => ({ node: card.id, parameter })))
    .filter((target) => {
      const refusal = checkLink(sketch, { source, target });
      if (kind === 'back') return refusal?.backEdge !== undefined;
      const isDrawn = into(target).some(
        ({ from, output }) => from === source.node && outputId(output) === outputId(source),
      );
      return refusal === undefined && !isDrawn;
    });
  const isBound = (target: LinkTarget) => into(target).some(({ edges }) => edges.length > 0);
  return [...targets.filter((target) => !isBound(target)), ...targets.filter(isBound)];
}
