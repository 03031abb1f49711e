/** The commands that change what a card is given: a block's form, or a field in a port. Pure. */
import { type FunctionName, hasDefault, isErrorEdge, type NodeId } from '@stormglass/core';
import type { Card } from '../../base/blocks/drawing.ts';
import { calleeKey } from '../../base/document/callees.ts';
import type { Command } from '../../base/document/command.ts';
import { edgeKey, optionsOf } from '../../base/document/document.ts';
import { sourcesOf, noResultText } from '../../base/document/field-edges.ts';
import { formCommand } from '../../base/document/form-command.ts';
import {
  type FieldChip,
  isFieldChip,
  originOf,
  isChip,
  shapeOf,
} from '../../base/document/form-values.ts';
import {
  chipsInForm,
  FILTERED_ITEMS,
  type Form,
  FORM_PORT,
  type FormOf,
  FROM_PORTS,
  mapFormChips,
  type RowForm,
  type StoredBlock,
  type StoredForm,
  storedFormOf,
} from '../../base/document/forms.ts';
import { drawCommands } from '../../base/document/lines.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { chipOfEdge, unfilledCommand, withoutPort } from '../../base/document/port-chips.ts';
import { memberPath } from '../fields/fields.ts';
import { type Edit, removeEdges, removeLineCommands } from './line-edits.ts';
import type { Sketch } from './sketch.ts';
import { definitionOf, fitsInForEach } from '../../base/blocks/kinds/table.ts';
import { typedText } from '../../base/blocks/node-names.ts';

/** The name of the function that has a block's code. */
export type FunctionOfBlock = (block: StoredBlock | 'receive') => FunctionName;

/** The id of the node that gives a request's query and headers. */
export const PARTS = 'request-parts';

function rowFormOf({ node }: Card) {
  const form = storedFormOf(node);
  return form?.block === 'row' ? form : undefined;
}

export const rowOf = (box: Card): readonly RowForm[] => rowFormOf(box)?.row ?? [];

function storeForm(sketch: Sketch, id: NodeId, form: StoredForm): Edit {
  const node = nodeIn(sketch.document, id);
  if (sourcesOf(form).length > FROM_PORTS.length)
    return `A block takes fields from at most ${FROM_PORTS.length} nodes. Gather some of them with Make a value.`;
  const { from, catchesFields } = storedFormOf(node) ?? {};
  const kept = { from, ...(catchesFields && { catchesFields }) };
  return node === undefined ? [] : [formCommand(node, { ...form, ...kept })];
}

export const rowCommands = (sketch: Sketch, box: Card, row: readonly RowForm[]): Edit =>
  storeForm(sketch, box.node.id, { ...rowFormOf(box), block: 'row', row });

export const usesParts = (form: Form): boolean =>
  chipsInForm(form).some((chip) => isFieldChip(chip) && originOf(chip).node === PARTS);

function partsCommands(
  { document, drawing }: Sketch,
  form: Form,
  functionOf: FunctionOfBlock,
): Command[] {
  const place = document.places.get(drawing.start.receiver?.id ?? '');
  if (place === undefined || drawing.start.parts !== undefined || !usesParts(form)) return [];
  const fixed = { [FORM_PORT]: { block: 'parts', names: [] } };
  const beside = { x: place.x, y: place.y - 160 };
  return [
    { type: 'add-node', id: PARTS, function: functionOf('parts'), arguments: fixed, place: beside },
  ];
}

function ownFormCommands(sketch: Sketch, card: Card, form: Form): Edit {
  if (card.box === undefined) return storeForm(sketch, card.entry, form);
  if (!fitsInForEach(form)) return definitionOf(form).refusalInForEach?.(form) ?? '';
  return rowCommands(
    sketch,
    card,
    rowOf(card).map((step) =>
      step.id === card.id
        ? { id: card.id, ...(step.firstId && { firstId: step.firstId }), ...form }
        : step,
    ),
  );
}

/** A test of emptiness takes a missing field as it is, so its chip does not wait for an *or else*. */
function withoutRedundantElse(form: Form): Form {
  if (!('conditions' in form)) return form;
  const conditions = form.conditions.map((condition) => {
    const { left, test } = condition;
    if (!test.endsWith('empty') || !isChip(left) || !isFieldChip(left)) return condition;
    const { else: other = null, ...chip } = left;
    return shapeOf(other).kind === 'empty' ? { ...condition, left: chip } : condition;
  });
  return { ...form, conditions };
}

const addressOf = ({ method, url }: FormOf<'request'>): string =>
  `${method} ${typedText(url).split('?', 1).join('')}`;

/** A test of the pages holds only for its address. The query may change, since it has the page size. */
function withoutStaleTest(before: Form, form: Form): Form {
  if (before.block !== 'request' || form.block !== 'request' || !form.pages?.isTested) return form;
  const { isTested: _stale, ...pages } = form.pages;
  return addressOf(before) === addressOf(form) ? form : { ...form, pages };
}

/**
 * A setting such as *Only if new* changes a block's outcomes. The lines of its first outcome move to the new
 * first one, since they would otherwise be taken in every case. Those of its other outcomes are removed.
 */
function outcomeCommands(sketch: Sketch, { id, node, form: before }: Card, form: Form): Edit {
  const outputsOf = (of: Form) => definitionOf(of).outcomes?.(of, node, []) ?? [{}];
  const [[first, ...others], [next]] = [outputsOf(before ?? form), outputsOf(form)];
  if (first === undefined || next === undefined || first.when === next.when) return [];
  const leaving = sketch.document.edges.filter(({ from }) => from === id);
  const user = leaving.find((edge) => edge.parameter !== undefined && !isErrorEdge(edge));
  if (user !== undefined)
    return `${user.to} uses the result of ${id}, which this setting would change.`;
  const edges = leaving.filter(({ when }) => when === first.when);
  const lost = sketch.drawing.lines.filter(
    ({ from, output }) => from === id && others.some(({ when }) => when === output.when),
  );
  return [
    ...removeLineCommands(sketch, new Set(lost.map(({ key }) => key))),
    removeEdges(edges),
    ...drawCommands(edges.map(({ when: _when, ...edge }) => ({ ...edge, ...next }))),
  ];
}

export function formCommands(
  sketch: Sketch,
  id: NodeId,
  form: Form,
  functionOf: FunctionOfBlock,
): Edit {
  const card = sketch.card(id);
  if (card?.form?.block !== form.block) return `${id} is no longer there.`;
  const commands = ownFormCommands(
    sketch,
    card,
    withoutRedundantElse(withoutStaleTest(card.form, form)),
  );
  if (typeof commands === 'string') return commands;
  const moved = outcomeCommands(sketch, card, form);
  return typeof moved === 'string'
    ? moved
    : [...partsCommands(sketch, form, functionOf), ...commands, ...moved];
}

/** Gives every *start day* the time zone of the DAG's schedule. Without one it is UTC's. */
export const zoneCommands = ({ document }: Sketch, zone: string | undefined): Command[] =>
  document.nodes.flatMap((node) => {
    const form = storedFormOf(node);
    const zoned =
      form &&
      mapFormChips(form, (chip) =>
        '$run' in chip && chip.$run === 'day' ? { ...chip, zone } : chip,
      );
    return zoned === undefined ? [] : formCommand(node, zoned);
  });

/** The fields that edges bring into a port of a function, a sub-DAG or a wait. An expression has no chip. */
export const portFieldsOf = ({ document }: Sketch, { node }: Card, port: string) =>
  [...document.edges, ...(document.unfilled?.flatMap(({ chip }) => chip ?? []) ?? [])]
    .filter(({ to, parameter }) => to === node.id && parameter === port)
    .map((edge) => ({
      edge,
      chip:
        node.each === port &&
        edge.value === FILTERED_ITEMS &&
        storedFormOf(nodeIn(document, edge.from))?.block === 'each'
          ? { $item: '' }
          : chipOfEdge(edge),
    }));

/** Takes the port's edges away. Those that are drawn stay as lines. */
function emptyPort({ document, drawing }: Sketch, node: NodeId, port: string): Command[] {
  const old = drawing.precedence.linesInto(node).filter(({ parameter }) => parameter === port);
  const drawn = old.filter((edge) => !drawing.portChips.has(edge));
  const others = document.unfilled?.filter((one) => one.node !== node || one.port !== port) ?? [];
  return [removeEdges(old), ...drawCommands(drawn.map(withoutPort)), unfilledCommand(others)];
}

/** The item of a box goes into this port of the function that it holds. */
function itemCommands({ drawing }: Sketch, { node, box }: Card, port: string): Edit {
  const list = drawing.cardById.get(box ?? '')?.entry;
  if (list === undefined) return 'Only nodes inside a For each have an item.';
  const old = drawing.precedence
    .linesInto(node.id)
    .filter(({ parameter }) => parameter === port || parameter === node.each);
  return [
    removeEdges(old),
    { type: 'set-options', id: node.id, options: { ...optionsOf(node), each: port } },
    ...drawCommands([{ from: list, to: node.id, parameter: port, value: FILTERED_ITEMS }]),
  ];
}

/** Puts a field into a port of a function, a sub-DAG or a wait, or with `undefined` takes it out. */
export function portFieldCommands(
  sketch: Sketch,
  id: NodeId,
  port: string,
  chip: FieldChip | undefined,
): Edit {
  const card = sketch.card(id);
  if (card === undefined) return `${id} is no longer there.`;
  const { node } = card;
  const { node: from, isError, names } = originOf(chip ?? { $item: '' });
  if (card.box !== undefined && node.each === port && (chip === undefined || from !== undefined))
    return `${port} gets the item. Give the item to another port first.`;
  if (chip === undefined) return emptyPort(sketch, node.id, port);
  if (from === undefined)
    return names.length === 0
      ? itemCommands(sketch, card, port)
      : 'A function gets the whole item.';
  if (from === PARTS)
    return 'The query and the headers can be used only in blocks. Pass them on with Make a value.';
  const { precedence, portChips } = sketch.drawing;
  if (!isError && precedence.bringsNoResult(from, node.id)) return noResultText(from, id);
  const brought = precedence.edgeOfField(from, isError, node.id);
  if (brought === undefined) return `${from} does not come before ${id}. Draw a line first.`;
  const path = names.reduce(
    (holder, name) => memberPath(holder, name),
    isError ? 'error' : 'result',
  );
  const value = names.length === 0 ? {} : { value: path };
  const lines = precedence.linesInto(node.id).filter((edge) => !portChips.has(edge));
  const own = lines.find(
    (edge) => edge.parameter === port && edge.from === from && edge.when === brought.when,
  );
  if (own !== undefined)
    return [
      removeEdges([own]),
      ...drawCommands([{ ...withoutPort(own), parameter: port, ...value }]),
    ];
  const isOptional =
    node.wait === undefined
      ? hasDefault(node, port) ||
        sketch.callees?.get(calleeKey(node))?.optional.includes(port) === true
      : port === 'question';
  const isFilled = precedence.linesInto(node.id).some((edge) => edge.parameter === port);
  const emptying = isFilled ? emptyPort(sketch, node.id, port) : [];
  // A needed port skips its node when its old field is missing, which would hide those runs from this check.
  const emptied = isFilled ? sketch.after(emptying) : sketch;
  if (!isOptional && emptied.mayRunWithout(node.id, { node: from, isError }))
    return (
      `${id} can run without ${from}, and ${port} needs a value. Give it a fixed value for ` +
      'that case first.'
    );
  // Without an edge that only orders, the field's edge alone would start the node.
  const ordering = lines.some(({ parameter }) => parameter === undefined)
    ? []
    : lines.map(withoutPort);
  return [
    ...emptying,
    ...drawCommands([
      ...new Map(ordering.map((edge) => [edgeKey(edge), edge])).values(),
      { ...brought, parameter: port, ...value },
    ]),
  ];
}
