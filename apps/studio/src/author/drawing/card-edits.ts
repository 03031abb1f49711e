/** The commands that add, delete and rename cards. Pure. */
import { calleeOf, NAME_PATTERN, type NodeId, type NodePlace } from '@stormglass/core';
import { type Card, START } from '../../base/blocks/drawing.ts';
import { calleeKey, type CalleeName } from '../../base/document/callees.ts';
import type { Command } from '../../base/document/command.ts';
import { optionsOf } from '../../base/document/document.ts';
import { formCommand } from '../../base/document/form-command.ts';
import { renameInForm } from '../../base/document/form-renames.ts';
import {
  FILTERED_ITEMS,
  type Form,
  type FormBlock,
  FORM_PORT,
  ITEM_PORT,
  type StoredForm,
  storedFormOf,
  offeredPorts,
} from '../../base/document/forms.ts';
import { drawCommands } from '../../base/document/lines.ts';
import {
  idBeside,
  reservedIds,
  takenIds,
  unusedNodeId,
} from '../../base/document/unused-node-id.ts';
import { type FunctionOfBlock, rowCommands, rowOf } from './form-edits.ts';
import { joinedCommands } from './join.ts';
import {
  askLateCommands,
  beginsGrey,
  connectCommands,
  cutCommands,
  type Edit,
  outerCard,
  removeEdges,
  setLoose,
  type WayOut,
} from './line-edits.ts';
import type { Sketch } from './sketch.ts';
import { BLOCKS, definitionOf, entryOf, fitsInForEach } from '../../base/blocks/kinds/table.ts';

/** A block, or else a function, a sub-DAG or a wait. */
export type NewCard = { readonly form: Form } | (CalleeName & { readonly form?: undefined });

export type Where =
  /** `port` is that of a new function which the line fills. */
  | ({ readonly kind: 'after'; readonly port?: string | undefined } & WayOut)
  /** Into the line with this key. */
  | { readonly kind: 'line'; readonly key: string; readonly port?: string | undefined }
  /** Into the row of a *For each*, by default at its end. */
  | { readonly kind: 'box'; readonly box: NodeId; readonly at?: number | undefined }
  /** Without a line. A block is then grey, and a function hangs on the start. */
  | { readonly kind: 'apart' };

/** A block to add. Without `form`, it begins with `blank` and what the cards before it propose. */
export interface NewBlock {
  readonly block: FormBlock;
  readonly form?: Form | undefined;
  readonly blank?: Form | undefined;
}

export const formOfNew = ({ block, form, blank }: NewBlock): Form =>
  form ?? blank ?? BLOCKS[block].entries[0].blank;

export interface Added {
  readonly id: NodeId;
  readonly commands: readonly Command[];
}

/** Leaves room for the endings of a box's other nodes. */
const BOX_NAME_LENGTH_MAX = 58;

const boxIds = (id: NodeId) => ({ list: `${id}-list`, item: `${id}-item` });

const formNode = (id: NodeId, form: StoredForm, place: NodePlace, functionOf: FunctionOfBlock) =>
  ({
    type: 'add-node',
    id,
    function: functionOf(form.block),
    arguments: { [FORM_PORT]: form },
    place,
  }) as const;

/** The edges around the node with `each`. */
const boxEdges = (list: NodeId, item: NodeId, count: NodeId, port: string): Command[] =>
  drawCommands([
    { from: list, to: item },
    { from: list, to: item, parameter: port, value: FILTERED_ITEMS },
    { from: item, to: count },
  ]);

function freeBoxId({ document }: Sketch, stem: string): NodeId {
  const taken = reservedIds(document);
  for (let count = 1; ; count += 1) {
    const id = `${stem}${count === 1 ? '' : count}`;
    if ([id, ...Object.values(boxIds(id))].every((one) => !taken.has(one))) return id;
  }
}

function newNodes(
  sketch: Sketch,
  card: NewCard,
  place: NodePlace,
  functionOf: FunctionOfBlock,
): Added {
  if (card.form === undefined) {
    const { preset, form: _form, ...callee } = card;
    const stem =
      callee.wait?.answer === 'yes-no'
        ? 'approve'
        : (preset?.id ?? calleeOf({ id: '', ...callee }));
    const id = unusedNodeId(sketch.document, stem);
    return {
      id,
      commands: [{ type: 'add-node', id, ...callee, arguments: preset?.arguments, place }],
    };
  }
  const { form } = card;
  if (form.block !== 'each') {
    const id = unusedNodeId(sketch.document, entryOf(form).firstName);
    return { id, commands: [formNode(id, form, place, functionOf)] };
  }
  const id = freeBoxId(sketch, entryOf(form).firstName);
  const { list, item } = boxIds(id);
  const count = { items: { $field: list }, results: { $field: item }, isRow: true, mayFail: false };
  return {
    id,
    commands: [
      formNode(list, form, place, functionOf),
      {
        ...formNode(item, { block: 'row', row: [] }, place, functionOf),
        each: ITEM_PORT,
        concurrency: 1,
      },
      formNode(id, { block: 'count', ...count }, place, functionOf),
      ...boxEdges(list, item, id, ITEM_PORT),
    ],
  };
}

/** Replaces what a box holds. Its node keeps its name and its options. */
function refill(
  sketch: Sketch,
  box: Card,
  callee: CalleeName & { readonly arguments?: Record<string, unknown> },
  port: string,
): Command[] {
  const { id } = box.node;
  // The key belongs to what the box held before.
  const { arguments: _fixed, eachKey: _eachKey, ...options } = optionsOf(box.node);
  const { preset: _preset, ...rest } = callee;
  const place = sketch.document.places.get(id) ?? { x: 0, y: 0 };
  return [
    { type: 'remove', nodes: [id], edges: [] },
    { type: 'add-node', id, ...options, ...rest, each: port, place },
    ...boxEdges(box.entry, id, box.id, port),
  ];
}

function addToBox(
  sketch: Sketch,
  card: NewCard,
  box: Card,
  at: number | undefined,
): Added | string {
  const holdsCode = box.row.some(({ form }) => form === undefined);
  if (card.form === undefined) {
    const { form: _form, ...callee } = card;
    if (callee.wait !== undefined)
      return 'To wait for each item, put the wait into a sub-DAG, and put the sub-DAG into the box.';
    if (box.row.length > 0)
      return 'A For each holds a row of blocks, or else one function or sub-DAG.';
    if (box.form?.block === 'each' && box.form.onlyNew !== undefined)
      return 'Only new items needs a box of blocks. Switch it off to call a function or a sub-DAG.';
    const [port] = offeredPorts(sketch.callees?.get(calleeKey(callee))?.parameters ?? []);
    if (port === undefined)
      return `${calleeOf({ id: '', ...callee })} has no port that could take the item.`;
    return { id: box.node.id, commands: refill(sketch, box, callee, port) };
  }
  const { form } = card;
  if (holdsCode)
    return 'This For each holds a function or a sub-DAG, so it cannot also hold blocks.';
  if (!fitsInForEach(form)) return definitionOf(form).refusalInForEach?.(form) ?? '';
  const [id, row] = [unusedNodeId(sketch.document, entryOf(form).firstName), rowOf(box)];
  const commands = rowCommands(sketch, box, row.toSpliced(at ?? row.length, 0, { id, ...form }));
  if (typeof commands === 'string') return commands;
  // One bad address must not mail everybody again tomorrow.
  const beginsToSend = form.block === 'request' && row.every(({ block }) => block !== 'request');
  const goingOn = (command: Command): Command =>
    command.type === 'set-options'
      ? { ...command, options: { ...command.options, continueOnError: true } }
      : command;
  return { id, commands: beginsToSend ? commands.map(goingOn) : commands };
}

/** Leads a line through a card that has none. The card at its end keeps its port and its `required`. */
export function insertCommands(sketch: Sketch, id: NodeId, key: string, port?: string): Edit {
  const line = sketch.drawing.lines.find((candidate) => candidate.key === key);
  const [card, end] = [sketch.card(id), sketch.card(line?.to)];
  if (line === undefined || card === undefined || end === undefined)
    return 'That line is no longer there.';
  if (card.outcomes.length === 0) return 'A Respond has no output, so it cannot be in a line.';
  // Only code takes the value's place. Behind a block or a wait, the value still comes from its source.
  const passesOn = line.port !== undefined && (card.kind === 'function' || card.kind === 'dag');
  const kept = line.edges
    .filter(({ parameter }) => parameter !== undefined && !passesOn)
    .map((edge) => (edge.when === undefined ? { ...edge, required: false } : edge));
  const into = connectCommands(sketch, line, id, port);
  const onward = connectCommands(sketch, { from: id }, end.id, passesOn ? line.port : undefined);
  if (typeof into === 'string' || typeof onward === 'string')
    return typeof into === 'string' ? into : onward;
  const { required } =
    line.edges.find(({ parameter }) => parameter === undefined) ?? line.edges[0] ?? {};
  const asBefore = (command: Command): Command =>
    command.type === 'connect' && required !== undefined
      ? { ...command, edge: { ...command.edge, required } }
      : command;
  return [removeEdges(line.edges), ...into, ...onward.map(asBefore), ...drawCommands(kept)];
}

export function addCommands(
  sketch: Sketch,
  card: NewCard,
  where: Where,
  place: NodePlace,
  functionOf: FunctionOfBlock,
): Added | string {
  const inner = sketch.card(where.kind === 'after' ? where.from : undefined);
  const box = sketch.card(where.kind === 'box' ? where.box : inner?.box);
  if (box !== undefined)
    return addToBox(
      sketch,
      card,
      box,
      where.kind === 'box' ? where.at : box.row.findIndex(({ id }) => id === inner?.id) + 1,
    );
  const { id, commands } = newNodes(sketch, card, place, functionOf);
  const after = sketch.after(commands);
  let lines: Edit = beginsGrey(sketch, after.card(id)?.kind) ? [setLoose(id, true)] : [];
  if (where.kind === 'after') lines = connectCommands(after, where, id, where.port);
  if (where.kind === 'line') lines = insertCommands(after, id, where.key, where.port);
  if (typeof lines === 'string') return lines;
  return { id, commands: [...commands, ...lines, ...askLateCommands(after.document, id)] };
}

function removeOne(sketch: Sketch, card: Card, functionOf: FunctionOfBlock): readonly Command[] {
  const box = sketch.card(card.box);
  if (box !== undefined && card.form === undefined)
    return refill(
      sketch,
      box,
      { function: functionOf('row'), arguments: { [FORM_PORT]: { block: 'row', row: [] } } },
      ITEM_PORT,
    );
  if (box !== undefined) {
    const commands = rowCommands(
      sketch,
      box,
      rowOf(box).filter(({ id }) => id !== card.id),
    );
    return typeof commands === 'string' ? [] : commands;
  }
  const { lines } = sketch.drawing;
  const into = lines.filter(({ to }) => to === card.id);
  const leaving = lines.filter(({ from }) => from === card.id);
  const plain = into.length === 0 ? [] : leaving.filter(({ output }) => output.when === undefined);
  const commands: Command[] = [
    { type: 'remove', nodes: card.nodes, edges: [] },
    ...joinedCommands(sketch, card, into, plain),
  ];
  const lost = leaving.filter((line) => plain.every(({ to }) => to !== line.to));
  return cutCommands(sketch, commands, lost);
}

export function removeCardCommands(
  sketch: Sketch,
  ids: Iterable<string>,
  functionOf: FunctionOfBlock,
): Command[] {
  const commands: Command[] = [];
  let now = sketch;
  for (const id of ids) {
    const card = now.card(id);
    const own = card === undefined ? [] : removeOne(now, card, functionOf);
    commands.push(...own);
    now = now.after(own);
  }
  return commands;
}

/** Moves a block of a box to another place in its row. */
export function reorderCommands(sketch: Sketch, id: NodeId, at: number): Edit {
  const box = outerCard(sketch, id);
  const row = box === undefined ? [] : rowOf(box);
  const moved = row.find((one) => one.id === id);
  if (box === undefined || moved === undefined) return [];
  return rowCommands(
    sketch,
    box,
    row.filter((one) => one !== moved).toSpliced(Math.max(0, at), 0, moved),
  );
}

/** @param isNew the card has never run, so its idempotency key may follow the name */
export function renameCommands(
  sketch: Sketch,
  from: NodeId,
  to: string,
  { isNew = false } = {},
): Edit {
  const card = sketch.card(from);
  if (card === undefined || from === to) return [];
  if (!NAME_PATTERN.test(to)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  const isBox = card.kind === 'each';
  if (isBox && to.length > BOX_NAME_LENGTH_MAX)
    return `The name of a For each can have at most ${BOX_NAME_LENGTH_MAX} characters.`;
  const { list, item } = boxIds(to);
  const renames: readonly (readonly [NodeId, NodeId])[] = [
    [from, to],
    ...(isBox
      ? ([
          [card.entry, list],
          [card.node.id, item],
        ] as const)
      : []),
  ];
  const taken = takenIds(sketch.document);
  const clash = renames.find(([old, name]) => old !== name && taken.has(name));
  if (clash !== undefined) return `There is already a ${clash[1]}.`;
  const row = storedFormOf(card.node);
  if (card.box !== undefined && row?.block === 'row') {
    const blocks = row.row.map((step) =>
      step.id === from && !isNew ? { ...step, firstId: step.firstId ?? from } : step,
    );
    const named = renameInForm({ ...row, row: blocks }, (id) => (id === from ? to : id));
    return [formCommand(card.node, named)];
  }
  return renames.map(([old, name]) => ({ type: 'rename-node', from: old, to: name }));
}

/** Adds the node `request`, through which a request's fields come, before all that hangs on the start. */
export function receiverCommands(
  sketch: Sketch,
  place: NodePlace,
  functionOf: FunctionOfBlock,
): Command[] {
  const { drawing, document } = sketch;
  if (drawing.start.receiver !== undefined) return [];
  // The chips of an earlier one have their source again.
  const id = idBeside(takenIds(document), 'request');
  const first = drawing.lines
    .filter(({ from }) => from === START)
    .map(({ to }) => sketch.card(to)?.entry ?? to);
  return [
    { type: 'add-node', id, function: functionOf('receive'), place },
    ...drawCommands(first.map((to) => ({ from: id, to }))),
  ];
}

/** The cards after the node `request` then hang on the start, and the chips of its fields are amber. */
export function removeReceiverCommands(sketch: Sketch): Command[] {
  const { receiver, parts } = sketch.drawing.start;
  const nodes = [receiver, parts].flatMap((node) => node?.id ?? []);
  return cutCommands(sketch, [{ type: 'remove', nodes, edges: [] }], []);
}
