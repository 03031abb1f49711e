/** The commands that follow from a gesture, so that all that the studio derives stays in step. Pure. */
import type { DagEdge, DagNode } from '@stormglass/core';
import { isStartNode } from './block-functions.ts';
import { boxCommands } from './box-nodes.ts';
import { applyGesture, type Command } from './command.ts';
import { type DagDocument, edgeKey } from './document.ts';
import { fieldEdgesOf, isFieldEdge, Precedence } from './field-edges.ts';
import { formCommand } from './form-command.ts';
import { isFieldChip, originOf } from './form-values.ts';
import { chipsInForm, type StoredForm, storedFormOf } from './forms.ts';
import { drawCommands } from './lines.ts';
import { portChipCommands } from './port-chips.ts';
import { needsCommands } from './request-needs.ts';
import { responderCommands } from './responders.ts';

/**
 * The node of a request's query and headers exists while a chip uses it, and takes only the named headers.
 */
function partsCommands({ nodes }: DagDocument, node: DagNode, form: StoredForm): Command[] {
  const used = nodes
    .flatMap((member) => storedFormOf(member) ?? [])
    .flatMap((one) => chipsInForm(one).filter(isFieldChip).map(originOf))
    .filter((origin) => origin.node === node.id);
  if (used.length === 0) return [{ type: 'remove', nodes: [node.id], edges: [] }];
  const headers = used.flatMap(({ names: [part, name] }) => (part === 'headers' && name) || []);
  return [formCommand(node, { ...form, block: 'parts', names: [...new Set(headers)].toSorted() })];
}

/**
 * A function cannot read the options of its node, so the form repeats those that a request has to respect.
 */
function optionCommands(node: DagNode, form: StoredForm): Command[] {
  if (form.block !== 'request' && form.block !== 'row') return [];
  const { timeoutMs: timeLimitMs, retry } = node;
  const retries = retry?.when === undefined ? retry?.maxRetries : undefined;
  const entries = Object.entries({ timeLimitMs, ...(form.block === 'row' && { retries }) });
  const changed = entries.filter(([name, value]) => Reflect.get(form, name) !== value);
  return changed.length === 0
    ? []
    : [formCommand(node, { ...form, ...Object.fromEntries(changed) })];
}

function ownCommands(before: DagDocument, document: DagDocument, node: DagNode): Command[] {
  const form = storedFormOf(node);
  if (form?.block === 'parts') return partsCommands(document, node, form);
  return form === undefined || before.nodes.includes(node) ? [] : optionCommands(node, form);
}

const exactly = (edge: DagEdge): string => `${edgeKey(edge)} ${edge.required}`;

function fieldCommands(document: DagDocument): Command[] {
  const precedence = new Precedence(document);
  const nodes = new Map(document.nodes.map((node) => [node.id, node]));
  const derived = document.nodes.flatMap((node) => {
    const form = storedFormOf(node);
    return form === undefined ? [] : { node, form, ...fieldEdgesOf(node.id, form, precedence) };
  });
  const ofRequest = document.nodes
    .filter((node) => isStartNode(node) || storedFormOf(node)?.block === 'parts')
    .map(({ id }) => id);
  const wanted = derived.flatMap(({ edges }) => edges);
  const kept = new Set(wanted.map(exactly));
  const stale = document.edges.filter(
    (edge) => isFieldEdge(edge, nodes) && !kept.has(exactly(edge)),
  );
  return [
    { type: 'remove', nodes: [], edges: stale.map(edgeKey) },
    ...derived.map(({ node, form, from }) =>
      formCommand(node, {
        ...form,
        from,
        ofCaller: form.catchesFields ? [] : ofRequest.filter((id) => from.includes(id)),
      }),
    ),
    ...drawCommands(wanted),
  ];
}

/** Only those that change something, with the document after them. */
export function followingOf(before: DagDocument, drawn: DagDocument, own: readonly Command[]) {
  const commands: Command[] = [];
  let document = drawn;
  const apply = (some: readonly Command[]) => {
    for (const command of some) {
      const next = applyGesture(document, { label: '', commands: [command] });
      if (next !== document) commands.push(command);
      document = next;
    }
  };
  const isRedrawn = drawn.nodes !== before.nodes || drawn.edges !== before.edges;
  if (isRedrawn) {
    apply(drawn.nodes.flatMap((node) => ownCommands(before, drawn, node)));
    apply(boxCommands(before, document));
    apply(portChipCommands(before, document));
    apply(fieldCommands(document));
    apply(responderCommands(before, document, own));
  }
  if (isRedrawn || drawn.runName !== before.runName) apply(needsCommands(document));
  return { commands, document };
}
