/**
 * The DAG being edited: immutable, with a place for every node.
 */
import type { DagBody, DagDetail, TriggerBody } from '@stormglass/contract';
import {
  type ConsistencyLevel,
  type DagEdge,
  type DagName,
  type DagNode,
  type DagSettings,
  DEFAULT_LEVEL,
  type Intent,
  intentEntry,
  intentOf,
  type NodeId,
  type NodePlace,
  type Note,
  noteEntries,
  notesIn,
  settingsOf,
  sinksOf,
  sourcesOf,
} from '@stormglass/core';
import { edgesToSave, outputId, type WithOutputs } from './outputs.ts';
import { oncePerObject } from '../ui/once-per-object.ts';

export interface TriggerChange {
  readonly name: string;
  /** Absent if the trigger is to be deleted. Publishing fills in the DAG's name. */
  readonly body?: TriggerBody | undefined;
  /** The entity tag of the published trigger with which the change began. Absent for a new one. */
  readonly etag?: string | undefined;
}

/** A port that has lost its value. */
export interface UnfilledPort {
  readonly node: NodeId;
  readonly port: string;
  /** The edge that its chip gets again when the source comes before it. */
  readonly chip?: DagEdge | undefined;
}

export interface DagDocument extends WithOutputs, DagSettings {
  /** Top left corner of every node, canvas pixels on the 8 px grid. */
  readonly places: ReadonlyMap<NodeId, NodePlace>;
  readonly notes?: readonly Note[] | undefined;
  /** The marks that the author has called intended. */
  readonly intents?: readonly Intent[] | undefined;
  /** The cards that hang on no start while they have no line. Only a draft has any. */
  readonly loose?: readonly NodeId[] | undefined;
  /** Only a draft has any. */
  readonly unfilled?: readonly UnfilledPort[] | undefined;
  readonly triggers?: readonly TriggerChange[] | undefined;
  readonly consistency?: ConsistencyLevel | undefined;
  readonly timeoutMs?: number | undefined;
}

export const EMPTY_DOCUMENT: DagDocument = { nodes: [], edges: [], places: new Map() };

/** A place for nodes that came without one: a row, left to right, until they are tidied. */
const fallbackPlace = (index: number): NodePlace => ({ x: index * 288, y: 0 });

/** A document from a body that fits the schema, with a place for every node. */
export function fromDagBody(body: DagBody | DagDetail): DagDocument {
  const layout = new Map(Object.entries(body.layout ?? {}));
  const places = body.nodes.map((node, index): [NodeId, NodePlace] => [
    node.id,
    layout.get(node.id) ?? fallbackPlace(index),
  ]);
  const notes = notesIn(layout);
  const intents = [...layout.keys()].flatMap((name) => intentOf(name) ?? []);
  return {
    nodes: body.nodes,
    edges: body.edges ?? [],
    places: new Map(places),
    ...(notes.length > 0 && { notes }),
    ...(intents.length > 0 && { intents }),
    consistency: body.consistency,
    timeoutMs: body.timeoutMs,
    ...settingsOf(body),
  };
}

/** True when some node came without a place, so the first thing to do is to tidy. */
export function lacksPlaces(detail: DagBody): boolean {
  const layout = new Set(Object.keys(detail.layout ?? {}));
  return detail.nodes.some((node) => !layout.has(node.id));
}

export type NodeOptions = Omit<DagNode, 'id' | 'function' | 'dag' | 'wait'>;

export const optionsOf = ({
  id: _id,
  function: _function,
  dag: _dag,
  wait: _wait,
  ...options
}: DagNode): NodeOptions => options;

export function calleeFieldOf(node: DagNode) {
  if (node.function !== undefined) return { function: node.function };
  if (node.dag !== undefined) return { dag: node.dag };
  const { answer, timeoutMs, prompt, cors } = node.wait;
  return { wait: withoutUndefined({ answer, timeoutMs, prompt, cors }) };
}

/** A node with only the fields that are set, in one order, so that equal nodes have equal texts. */
export const nodeBody = oncePerObject((node: DagNode): DagNode => {
  const { timeoutMs, retry, each, eachKey, concurrency, continueOnError, repeat, shield } = node;
  return withoutUndefined({
    id: node.id,
    ...calleeFieldOf(node),
    arguments: Object.keys(node.arguments ?? {}).length === 0 ? undefined : node.arguments,
    timeoutMs,
    retry:
      retry &&
      withoutUndefined({ maxRetries: retry.maxRetries, delayMs: retry.delayMs, when: retry.when }),
    each,
    eachKey,
    concurrency,
    continueOnError,
    repeat:
      repeat &&
      withoutUndefined({
        while: repeat.while,
        max: repeat.max,
        into: repeat.into,
        waitMs: repeat.waitMs,
      }),
    shield,
  });
});

/** Copies the fields, since deleting some would make the object slow. */
function withoutUndefined<T extends object>(fields: T): T {
  const defined: Partial<T> = {};
  for (const name in fields) if (fields[name] !== undefined) defined[name] = fields[name];
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only optional fields are `undefined`
  return defined as T;
}

const edgeBody = oncePerObject(({ from, to, parameter, when, value, required }: DagEdge) =>
  withoutUndefined({ from, to, parameter, when, value, required }),
);

export function toDagBody(document: DagDocument): DagBody {
  return {
    nodes: document.nodes.map(nodeBody),
    edges: edgesToSave(document).map(edgeBody),
    layout: Object.fromEntries([
      ...document.places,
      ...(document.notes ?? []).flatMap(noteEntries),
      ...(document.intents ?? []).map(intentEntry),
    ]),
    ...(document.consistency === undefined ? {} : { consistency: document.consistency }),
    ...(document.timeoutMs === undefined ? {} : { timeoutMs: document.timeoutMs }),
    ...settingsOf(document),
  };
}

/** Many parts of the editor ask after each edit whether there is a draft. */
const bodyTextOf = oncePerObject((document: DagDocument): string => {
  const { layout, ...rest } = toDagBody({ ...document, consistency: levelOf(document) });
  const places = Object.entries(layout ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([rest, places]);
});

/** Whether saving one would write the same as saving the other. */
export const sameDocument = (a: DagDocument, b: DagDocument): boolean =>
  a === b || bodyTextOf(a) === bodyTextOf(b);

/** The level of every run whose caller names none. */
export const levelOf = ({ consistency }: Pick<DagDocument, 'consistency'>): ConsistencyLevel =>
  consistency ?? DEFAULT_LEVEL;

/** The document in the shape of the server's answer, for views that show either. */
export function toDagDetail(document: DagDocument, name: DagName, version: number): DagDetail {
  const body = toDagBody(document);
  return {
    name,
    version,
    nodes: [...document.nodes],
    edges: [...edgesToSave(document)],
    sources: [...sourcesOf(document)],
    sinks: [...sinksOf(document)],
    ...(body.layout === undefined ? {} : { layout: body.layout }),
    ...(body.consistency === undefined ? {} : { consistency: body.consistency }),
    ...(body.timeoutMs === undefined ? {} : { timeoutMs: body.timeoutMs }),
    ...settingsOf(body),
  };
}

/** Identifies an edge by its two ends. Names contain no colon. */
export type EdgeKey = string;

const portKey = ({ to, parameter = '' }: DagEdge): string => `${to}:${parameter}`;

export const edgeKey = (edge: DagEdge): EdgeKey =>
  `${portKey(edge)}:${edge.from}:${outputId(edge)}`;

/** A stored draft may name an edge by its port alone, if the port has no other. */
export const isAmong = (keys: ReadonlySet<EdgeKey>, edge: DagEdge): boolean =>
  keys.has(edgeKey(edge)) || keys.has(portKey(edge));
