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

/** The node under the pointer, and its port, output or arrow if the pointer is on one. */
export interface Aim {
  readonly node: NodeId;
  readonly end?: LinkEnd | undefined;
}

export interface Drop {
  readonly source: LinkSource;
  /** If there are several, the user chooses. */
  readonly targets: readonly [LinkTarget, ...LinkTarget[]];
}

export function portsOf(
  document: DagDocument,
  callees: Callees | undefined,
  id: NodeId,
): readonly string[] {
  const node = nodeIn(document, id);
  return (node && callees?.get(calleeKey(node))?.parameters) ?? [];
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
  { node, end }: Aim,
): Drop {
  if (from.kind === 'parameter') {
    const source = end?.kind === 'result' ? end : { node, ...firstOutputOf(document, node) };
    return { source, targets: [from] };
  }
  const to = (parameter: string | undefined): LinkTarget => ({ node, parameter });
  const at = (parameter: string | undefined): Drop => ({ source: from, targets: [to(parameter)] });
  const isOutcome = from.when !== undefined;
  if (end?.kind === 'parameter' && (end.parameter !== undefined || !isOutcome))
    return at(end.parameter);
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

/** The sentence that says what the drop will do. Backticks stand around ports and fields. */
export function dropText(document: DagDocument, { source, targets }: Drop): string {
  const [{ node, parameter }, other] = targets;
  if (other !== undefined) return `Drop on a port, or here to choose one.`;
  const outcome =
    source.when === undefined
      ? undefined
      : `${node} will run on ${outputLabel(document, source.node, source)}`;
  if (parameter === undefined) return `${outcome ?? `${node} will run only after ${source.node}`}.`;
  const fixed = new Map(Object.entries(nodeIn(document, node)?.arguments ?? {})).get(parameter);
  const text = JSON.stringify(fixed) ?? '';
  const instead =
    text === '' ? '' : `, in place of ${text.length > FIXED_LENGTH_MAX ? 'its default' : text}`;
  const gets = `\`${parameter}\` will get ${valueWords(source)}${instead}.`;
  return outcome === undefined ? gets : `${outcome}, and ${gets}`;
}
