/**
 * The fields that the start requires of a request, so that nothing is sent before a missing one is found
 * (docs/reference/blocks.md#a-request-that-does-not-fit). Pure.
 */
import { type DagEdge, type DagNode, isErrorEdge, type NodeId } from '@stormglass/core';
import { START_FUNCTION, stemOf } from './block-functions.ts';
import type { Command } from './command.ts';
import { type DagDocument, optionsOf } from './document.ts';
import { Precedence } from './field-edges.ts';
import {
  chipsOf,
  type FormValue,
  isFieldChip,
  type Origin,
  originOf,
  shapeOf,
} from './form-values.ts';
import { FORM_PORT, slotsOf, type StoredForm, storedFormOf } from './forms.ts';

type Names = readonly string[];

/** The start's form. Each path is a list of names. */
export interface RequestNeeds {
  /** Paths among the fields that the start gives. */
  readonly needs?: readonly Names[];
  /** The needed fields that may not be `null` either. */
  readonly needsValues?: readonly Names[];
  /** Paths that begin with `query` or `headers`. */
  readonly needsParts?: readonly Names[];
  /** The path of the run's name in the whole request. */
  readonly runName?: Names;
}

/** A field that may not be `null` is listed twice, so that two ways can agree on the weaker need. */
type Need = Origin & { readonly refusesNull?: true };

/** The slots whose block fails if the whole value is `null`. */
const REFUSING_NULL = new Set(['key', 'prefix', 'url', 'number', 'amount', 'list', 'conditions']);

/** The fields without which the value cannot be made. A stand-in is needed only sometimes. */
function neededIn(value: FormValue | undefined, refusesNull = false): Need[] {
  const shape = shapeOf(value ?? null);
  if (shape.kind === 'text') return shape.parts.flatMap((part) => neededIn(part, true));
  if (shape.kind === 'list') return shape.items.flatMap((item) => neededIn(item));
  if (shape.kind === 'rows') return shape.rows.flatMap(([, one]) => neededIn(one));
  if (shape.kind !== 'chip' || !isFieldChip(shape.chip)) return [];
  if (shape.chip.else !== undefined || shape.chip.leaveOut) return [];
  const origin = originOf(shape.chip);
  return refusesNull || shape.chip.as ? [origin, { ...origin, refusesNull: true }] : [origin];
}

function neededBy(form: StoredForm | undefined): Need[] {
  if (form === undefined || form.catchesFields) return [];
  if (form.block === 'row') {
    const last = form.row.findIndex(({ block }) => block === 'if');
    return form.row.slice(0, last === -1 ? undefined : last + 1).flatMap((one) => neededBy(one));
  }
  // The first condition may decide alone.
  const first = 'conditions' in form ? form.conditions[0] : undefined;
  const isCompared = first !== undefined && !first.test.endsWith('empty');
  // Nothing is compared with a side that is left out.
  const sides = [first?.left, first?.right].flatMap((side) => chipsOf(side ?? null));
  const mayLeaveOut = sides.some((chip) => isFieldChip(chip) && chip.leaveOut);
  const refusesNull = (slot = '') => REFUSING_NULL.has(slot) && !mayLeaveOut;
  return slotsOf(form)
    .filter(({ at }) => at[0] !== 'conditions' || (at[1] === '0' && isCompared))
    .flatMap(({ value, at }) => neededIn(value, refusesNull(at[0])));
}

/** Whether the line's node runs whenever the line is taken. The edge of a chip in a port decides nothing. */
function isEnough(precedence: Precedence, line: DagEdge): boolean {
  const isOfChip = ({ parameter, required }: DagEdge) =>
    parameter !== undefined && required === false;
  const isNoHurdle = (other: DagEdge) =>
    (other.from === line.from && other.when === line.when) ||
    isOfChip(other) ||
    ((line.parameter ?? other.parameter) === undefined && other.required !== true);
  return !isOfChip(line) && precedence.linesInto(line.to).every((other) => isNoHurdle(other));
}

/**
 * The fields that the nodes from `start` on need. A caller cannot know whether a service will fail, or what
 * a wait will be answered, so only a condition on a result makes a field optional.
 */
function neededFrom(document: DagDocument, start: NodeId): Need[] {
  const precedence = new Precedence(document);
  const nodes = new Map(document.nodes.map((node) => [node.id, node]));
  const leaving = Map.groupBy(precedence.lines, ({ from }) => from);
  const known = new Map<NodeId, ReadonlyMap<string, Need>>();

  function visit(id: NodeId): ReadonlyMap<string, Need> {
    const before = known.get(id);
    if (before !== undefined) return before;
    const node = nodes.get(id);
    const form = storedFormOf(node);
    const found = new Map(neededBy(form).map((origin) => [JSON.stringify(origin), origin]));
    // It is known before its followers are, since a draft may have a circle.
    known.set(id, found);
    const lines = (leaving.get(id) ?? []).filter((line) => isEnough(precedence, line));
    const behind = (isMeant: (line: DagEdge) => boolean) =>
      new Map(lines.filter((line) => isMeant(line)).flatMap(({ to }) => [...visit(to)]));
    const isOpen = node?.wait !== undefined || form?.block === 'count';
    const sure = behind((line) => isOpen || line.when === undefined || isErrorEdge(line));
    for (const [key, origin] of sure) found.set(key, origin);
    if (form?.block !== 'if') return found;
    const no = behind(({ when }) => when === '!result.ok' || when === 'else');
    for (const [key, origin] of behind(({ when }) => when === 'result.ok'))
      if (no.has(key)) found.set(key, origin);
    return found;
  }

  return [...visit(start).values()];
}

const NAME = /\["([^"]*)"\]|\['([^']*)'\]|[^.[\]]+/gu;

/** `undefined` unless the DAG's `runName` leads into the request. */
function runNameIn({ runName }: DagDocument, start: NodeId): Names | undefined {
  const [node, port, part, ...rest] = Array.from(
    (runName ?? '').matchAll(NAME),
    ([whole, double, single]) => double ?? single ?? whole,
  );
  if (node !== start || port !== 'request' || part === undefined) return undefined;
  return [part, ...rest.map((name) => (part === 'headers' ? name.toLowerCase() : name))];
}

function needsOf(document: DagDocument, start: NodeId): RequestNeeds {
  const all = neededFrom(document, start);
  const pathsAt = (id: NodeId | undefined, refusesNull?: true) =>
    all
      .filter((need) => need.refusesNull === refusesNull)
      .filter(({ node, isError }) => node !== undefined && node === id && !isError)
      .map(({ names }) => names)
      .filter(({ length }) => length > 0);
  const parts = document.nodes.find((node) => storedFormOf(node)?.block === 'parts');
  const [needs, needsValues, needsParts] = [
    pathsAt(start),
    pathsAt(start, true),
    pathsAt(parts?.id),
  ];
  const runName = runNameIn(document, start);
  return {
    ...(needs.length > 0 && { needs }),
    ...(needsValues.length > 0 && { needsValues }),
    ...(needsParts.length > 0 && { needsParts }),
    ...(runName && { runName }),
  };
}

/** The fields and headers without which the start refuses a request. */
export function neededNamesOf(start: DagNode | undefined): string[] {
  const form: RequestNeeds = checksRequest(start) ? Object(start?.arguments?.[FORM_PORT]) : {};
  const { needs = [], needsParts = [], runName = [] } = form;
  const name = runName.slice(runName[0] === 'body' || runName[0] === 'params' ? 1 : 0);
  const paths = [...needs, ...needsParts, name].filter(({ length }) => length > 0);
  return [...new Set(paths.map((names) => names.join('.')))];
}

/** A start under another name has no port for a form, and checks nothing. */
export const checksRequest = (node: DagNode | undefined): boolean =>
  stemOf(node?.function) === START_FUNCTION;

export const needsCommands = (document: DagDocument): Command[] =>
  document.nodes
    .filter((node) => checksRequest(node))
    .map((node): Command => {
      const fixed = { ...node.arguments, [FORM_PORT]: needsOf(document, node.id) };
      return {
        type: 'set-options',
        id: node.id,
        options: { ...optionsOf(node), arguments: fixed },
      };
    });
