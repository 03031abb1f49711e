/**
 * Where a dragged link ends. That depends on the link and the place alone, never on other lines. Pure.
 */
import { isErrorEdge, type NodeId } from '@stormglass/core';
import { calleeKey, type Callees } from '../../base/document/callees.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { edgeBetween, type LinkSource, type LinkTarget } from '../../base/document/lines.ts';
import { firstOutputOf, nodeIn, outputLabel } from '../../base/document/outputs.ts';
import { shortExpression } from '../../base/text/conditions.ts';
import { QUESTION } from '../../base/text/wait-outcomes.ts';
import { type Refusal, refusalOfLine } from './connection-rule.ts';
import type { LinkEnd } from './interaction-store.ts';
import { offeredPorts } from '../../base/document/templates.ts';
import { textPortsOf } from '../library/block-texts.ts';
import { fieldPathOf, type FieldUse, fieldUseOf } from './field-drop.ts';

/** The node under the pointer, and its dot, output or arrow if the pointer is on one. */
export interface Aim {
  readonly node: NodeId;
  readonly end?: LinkEnd | undefined;
  /** The port in whose row the pointer is, and whether it is in the part that belongs to the port's name. */
  readonly row?: { readonly port: string; readonly isAtName: boolean } | undefined;
}

export interface Drop {
  readonly source: LinkSource;
  /** If there are several, the user chooses. */
  readonly targets: readonly [LinkTarget, ...LinkTarget[]];
  /** The field goes into the port's text or object, and no line leads to the port. */
  readonly use?: FieldUse | undefined;
}

export function portsOf(
  document: DagDocument,
  callees: Callees | undefined,
  id: NodeId,
): readonly string[] {
  const node = nodeIn(document, id);
  return offeredPorts((node && callees?.get(calleeKey(node))?.parameters) ?? []);
}

/** `undefined` unless the link is a field, and the port can have fields in it. */
export function fieldUseAt(
  document: DagDocument,
  callees: Callees | undefined,
  source: LinkSource,
  { node: id, parameter = '' }: LinkTarget,
): FieldUse | undefined {
  const node = nodeIn(document, id);
  const isText = textPortsOf(node, portsOf(document, callees, id)).includes(parameter);
  return node && isText && fieldPathOf(source) ? fieldUseOf(node, parameter) : undefined;
}

/** The port that a value gets if it is dropped anywhere on the node. `undefined` for none, or several. */
export function onlyPortOf(document: DagDocument, callees: Callees | undefined, id: NodeId) {
  const [first, second] = portsOf(document, callees, id);
  if (nodeIn(document, id)?.wait !== undefined) return 'question';
  return second === undefined ? first : undefined;
}

export function dropOf(
  document: DagDocument,
  callees: Callees | undefined,
  from: LinkEnd,
  { node, end, row }: Aim,
): Drop {
  if (from.kind === 'parameter') {
    const source = end?.kind === 'result' ? end : { node, ...firstOutputOf(document, node) };
    return { source, targets: [from] };
  }
  const to = (parameter: string | undefined): LinkTarget => ({ node, parameter });
  const at = (parameter: string | undefined): Drop => ({ source: from, targets: [to(parameter)] });
  const isOutcome = from.when !== undefined;
  const dot = end?.kind === 'parameter' ? end : undefined;
  const port = dot === undefined ? row?.port : dot.parameter;
  const use = fieldUseAt(document, callees, from, to(port));
  if (use !== undefined && !(dot && use === 'either')) return { ...at(port), use };
  if (dot && (dot.parameter !== undefined || !isOutcome)) return at(dot.parameter);
  if (!isOutcome && row?.isAtName === true) return at(row.port);
  if (isOutcome && nodeIn(document, node)?.wait === undefined) return at(undefined);
  const only = onlyPortOf(document, callees, node);
  const [first, ...others] = portsOf(document, callees, node);
  if (only !== undefined || first === undefined) return at(only);
  return { source: from, targets: [to(first), ...[...others, undefined].map(to)] };
}

export const refusalOfDrop = (
  document: DagDocument,
  callees: Callees | undefined,
  { source, targets: [target] }: Drop,
): Refusal | undefined => refusalOfLine(document, callees, edgeBetween(document, source, target));

function valueWords({ node, when, value }: LinkSource): string {
  if (value === QUESTION) return `the question of ${node}`;
  if (value !== undefined) return `the field \`${shortExpression(value)}\``;
  return `the ${isErrorEdge({ when }) ? 'error' : 'result'} of ${node}`;
}

const FIXED_LENGTH_MAX = 24;

const FIELD_TEXTS: Readonly<Record<FieldUse, (port: string, field: string) => string>> = {
  text: (port, field) => `${port} will end with ${field}.`,
  member: (port, field) => `${port} will also have ${field}.`,
  header: (port, field) => `A new one of the ${port} will have ${field}.`,
  either: (port, field) => `${port} will get ${field}, alone or in an object.`,
};

/** The sentence that says what the drop will do. Backticks stand around ports and fields. */
export function dropText(document: DagDocument, { source, targets, use }: Drop): string {
  const [{ node, parameter }, other] = targets;
  if (other !== undefined) return `Drop on a port, or here to choose one.`;
  if (use !== undefined) return FIELD_TEXTS[use](`\`${parameter}\``, valueWords(source));
  const outcome =
    source.when === undefined
      ? undefined
      : `${node} will run on ${outputLabel(document, source.node, source)}`;
  if (parameter === undefined) return `${outcome ?? `${node} will run only after ${source.node}`}.`;
  const fixed = new Map(Object.entries(nodeIn(document, node)?.arguments ?? {})).get(parameter);
  const text = JSON.stringify(fixed) ?? '';
  const instead =
    text === '' ? '' : `, in place of ${text.length > FIXED_LENGTH_MAX ? 'its fixed value' : text}`;
  const gets = `\`${parameter}\` will get ${valueWords(source)}${instead}.`;
  return outcome === undefined ? gets : `${outcome}, and ${gets}`;
}
