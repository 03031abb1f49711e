/** The ports of a block that can have fields in them, and the commands that change those. Pure. */
import type { DagEdge, DagNode, FunctionName, NodeId } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey, optionsOf } from '../../base/document/document.ts';
import { drawCommands } from '../../base/document/lines.ts';
import {
  chipsIn,
  FIELD_PORTS,
  fieldPartsIn,
  FROM_TEMPLATE,
  isFieldPort,
  plainValueOf,
  storedTemplateOf,
  type Template,
  templateOfPort,
  TEMPLATES_PORT,
  templatesOf,
} from '../../base/document/templates.ts';
import { blockOf, type CodeBlockId } from '../../base/picture/block-look.ts';

const TEXT_PORTS: Readonly<Record<CodeBlockId, readonly string[]>> = {
  get: ['key'],
  put: ['key', 'value'],
  request: ['url', 'method', 'headers', 'body'],
  add: [],
  receive: [],
};

/** The ports that the block's form edits. None unless the node's function has the block's ports. */
export function textPortsOf(node: DagNode | undefined, parameters: readonly string[] = []) {
  const block = node && blockOf(node);
  const ports = block === undefined ? [] : TEXT_PORTS[block];
  // A request of an earlier release gets its headers when they are first used.
  return ports.every((port) => port === 'headers' || parameters.includes(port)) ? ports : [];
}

export interface BlockTexts {
  /** By port. `undefined` takes its fixed value away, and a port that is absent stays as it is. */
  readonly templates: ReadonlyMap<string, Template | undefined>;
  /** By port of fields, the node whose result it gets. */
  readonly sources: ReadonlyMap<string, NodeId>;
  /** The node's new time-out, from a pasted command. */
  readonly timeoutMs?: number | undefined;
}

const linesInto = ({ edges }: DagDocument, node: NodeId): readonly DagEdge[] =>
  edges.filter(({ to, parameter }) => to === node && parameter !== undefined);

export const sourcesOfBlock = (document: DagDocument, node: NodeId): BlockTexts['sources'] =>
  new Map(
    linesInto(document, node).flatMap(({ from, parameter = '' }) =>
      isFieldPort(parameter) ? [[parameter, from] as const] : [],
    ),
  );

export const TOO_MANY_SOURCES = `A block takes fields from at most ${FIELD_PORTS.length} nodes.`;

/**
 * The port through which the source's fields come; `undefined` if all are taken by other nodes.
 * @param used the templates that the block has by now
 */
export function fieldPortFor(
  document: DagDocument,
  node: NodeId,
  source: NodeId,
  { sources, used }: Pick<BlockTexts, 'sources'> & { readonly used: Iterable<Template> },
): string | undefined {
  const taken = new Set(fieldPartsIn(used).map(({ port }) => port));
  const lines = linesInto(document, node);
  // Through a line with a part or an outcome, the same path would name another field.
  const isWhole = (port: string) =>
    lines.every(
      ({ parameter, when, value }) => parameter !== port || (when ?? value) === undefined,
    );
  return (
    FIELD_PORTS.find((port) => sources.get(port) === source && isWhole(port)) ??
    FIELD_PORTS.find((port) => !taken.has(port) && isWhole(port))
  );
}

export function argumentsWith(node: DagNode, changed: BlockTexts['templates']) {
  const fixed = new Map(Object.entries(node.arguments ?? {}));
  const templates = new Map(templatesOf(node));
  for (const [port, template] of changed) {
    templates.delete(port);
    if (template === undefined) fixed.delete(port);
    else if (chipsIn(template).length === 0) fixed.set(port, plainValueOf(template));
    else {
      fixed.set(port, FROM_TEMPLATE);
      templates.set(port, storedTemplateOf(template));
    }
  }
  if (templates.size === 0) fixed.delete(TEMPLATES_PORT);
  else fixed.set(TEMPLATES_PORT, Object.fromEntries(templates));
  return Object.fromEntries(fixed);
}

/**
 * The lines follow the texts: each node whose fields are used has one, and a port whose text has changed has
 * none, since a line would take the text's place.
 */
export function textCommands(
  document: DagDocument,
  node: DagNode,
  { templates, sources, timeoutMs = node.timeoutMs }: BlockTexts,
  callee: FunctionName | undefined,
): Command[] {
  const fixed = argumentsWith(node, templates);
  const parts = fieldPartsIn(templatesOf({ ...node, arguments: fixed }).values());
  const used = new Set(parts.map(({ port }) => port));
  const lines = linesInto(document, node.id);
  const before = sourcesOfBlock(document, node.id);
  const isStale = ({ parameter: port = '' }: DagEdge): boolean =>
    isFieldPort(port)
      ? !used.has(port) || sources.get(port) !== before.get(port)
      : templates.get(port) !== undefined &&
        JSON.stringify(templates.get(port)) !== JSON.stringify(templateOfPort(node, port));
  const stale = lines.filter(isStale);
  const drawn = [...sources]
    .filter(([port, from]) => used.has(port) && before.get(port) !== from)
    .map(([parameter, from]) => ({ from, to: node.id, parameter }));
  const options = { ...optionsOf(node), arguments: fixed, timeoutMs };
  const isListGone = stale.some(({ parameter }) => parameter === node.each);
  const once = {
    each: undefined,
    eachKey: undefined,
    concurrency: undefined,
    continueOnError: undefined,
  };
  return [
    { type: 'remove', nodes: [], edges: stale.map(edgeKey) },
    {
      type: 'set-options',
      id: node.id,
      options: isListGone ? { ...options, ...once } : options,
      function: callee,
    },
    ...drawCommands(drawn),
  ];
}
