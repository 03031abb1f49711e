/**
 * The form before a run: which parameters have to be given, what the typed text means, and the body to
 * send. Pure.
 */
import type { DagDetail, DagInvocationBody, Problem } from '@stormglass/contract';
import { type DagNode, type NodeId, openPorts, parseJsonText } from '@stormglass/core';
import { calleeKey, type Callees, signatureIn } from '../../document/callees.ts';
import { isStartNode } from '../../document/block-functions.ts';
import { storedFormOf, offeredPorts } from '../../document/forms.ts';
import { isRecord } from '../../document/stored-document.ts';
import { fieldId } from '../../document/run-form-store.ts';

export interface ArgumentField {
  readonly id: string;
  readonly node: NodeId;
  readonly parameter: string;
  readonly isRequired: boolean;
  /** The node's fixed value, which counts while the field is empty. */
  readonly defaultText?: string;
  /** Another node whose port of this name gets the same value. */
  readonly also?: NodeId;
  /** The field of the request. Its member of this name counts while this one is empty, as at an endpoint. */
  readonly request?: string;
}

const REQUEST_PORT = 'request';

/** One field for each parameter that no edge binds, in the order of the nodes and of the signature. */
export function argumentFieldsOf(
  dag: Pick<DagDetail, 'nodes' | 'edges'>,
  callees: Callees,
): readonly ArgumentField[] {
  const signatureOf = signatureIn(callees);
  const ports = openPorts(dag, (node) => signatureOf(calleeKey(node)));
  const takesRequest = ({ id }: DagNode) =>
    ports.some(({ node, name }) => node === id && name === REQUEST_PORT);
  const receiver = dag.nodes.find((node) => isStartNode(node) && takesRequest(node));
  const parts = receiver && dag.nodes.find((node) => storedFormOf(node)?.block === 'parts');
  const nodes = new Map(
    dag.nodes.map((own) => [
      own.id,
      { own, offered: offeredPorts(callees.get(calleeKey(own))?.parameters ?? []) },
    ]),
  );
  return ports.flatMap(({ node, name, required }): ArgumentField | [] => {
    if (node === parts?.id || (node === receiver?.id && name !== REQUEST_PORT)) return [];
    const { own, offered = [] } = nodes.get(node) ?? {};
    if (own === undefined || !offered.includes(name)) return [];
    const fixed = new Map(Object.entries(own.arguments ?? {}));
    const field = { id: fieldId(node, name), node, parameter: name, isRequired: required };
    if (fixed.has(name)) return { ...field, defaultText: typedText(fixed.get(name)) };
    if (node === receiver?.id) return parts ? { ...field, also: parts.id } : field;
    return receiver && required ? { ...field, request: fieldId(receiver.id, REQUEST_PORT) } : field;
  });
}

export type Typed =
  | { readonly kind: 'empty' }
  /** JSON with a number that would not arrive as it was typed. */
  | { readonly kind: 'refused'; readonly reason: string }
  | { readonly kind: 'reference'; readonly key: string }
  | { readonly kind: 'json'; readonly value: unknown; readonly jsonType: string }
  | { readonly kind: 'text'; readonly value: string };

/** JSON where it parses as JSON, else plain text; `{"$ref": key}` is read from the store by the server. */
export function readTyped(text: string): Typed {
  const trimmed = text.trim();
  if (trimmed === '') return { kind: 'empty' };
  const parsed = parseJsonText(trimmed);
  if (!parsed.ok) {
    return parsed.cause === 'syntax'
      ? { kind: 'text', value: text }
      : { kind: 'refused', reason: `It ${parsed.reason}` };
  }
  const { value } = parsed;
  const key = referenceKey(value);
  return key === undefined
    ? { kind: 'json', value, jsonType: jsonTypeOf(value) }
    : { kind: 'reference', key };
}

/** The shortest text that {@link readTyped} reads as this value. */
export function typedText(value: unknown): string {
  if (typeof value === 'string') {
    const typed = readTyped(value);
    if (typed.kind === 'text') return value;
  }
  return JSON.stringify(value);
}

function referenceKey(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || !('$ref' in value)) return undefined;
  return Object.keys(value).length === 1 && typeof value.$ref === 'string' ? value.$ref : undefined;
}

function jsonTypeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'list';
  return typeof value;
}

/** The detected type that the field shows beside its text. */
export function typedHint(typed: Typed): string {
  switch (typed.kind) {
    case 'empty':
    case 'refused':
      return '';
    case 'reference':
      return 'key';
    case 'json':
      return typed.jsonType;
    case 'text':
      return 'text';
  }
}

export type FieldErrors = ReadonlyMap<string, string>;

export type ParsedForm =
  | { readonly ok: true; readonly arguments: NonNullable<DagInvocationBody['arguments']> }
  | { readonly ok: false; readonly errors: FieldErrors };

/** An endpoint looks in the path, the body and the query, in that order. */
function typedIn(request: string, port: string): Typed {
  const typed = readTyped(request);
  if (port === REQUEST_PORT) return typed;
  const whole = typed.kind === 'json' && isRecord(typed.value) ? typed.value : {};
  const holder = [whole['params'], whole['body'], whole['query']]
    .filter(isRecord)
    .find((one) => Object.hasOwn(one, port));
  return holder ? { kind: 'json', value: holder[port], jsonType: '' } : { kind: 'empty' };
}

/** The arguments of the fields that can be read, and why the others cannot. */
export function readArguments(
  fields: readonly ArgumentField[],
  texts: ReadonlyMap<string, string>,
): {
  readonly arguments: NonNullable<DagInvocationBody['arguments']>;
  readonly errors: FieldErrors;
} {
  const errors = new Map<string, string>();
  const nodes = new Map<NodeId, Map<string, unknown>>();
  for (const field of fields) {
    const own = readTyped(texts.get(field.id) ?? '');
    const typed =
      own.kind === 'empty' ? typedIn(texts.get(field.request ?? '') ?? '', field.parameter) : own;
    if (typed.kind === 'empty') {
      if (field.isRequired)
        errors.set(field.id, `${field.parameter} of ${field.node} is required.`);
      continue;
    }
    if (typed.kind === 'refused') {
      errors.set(field.id, typed.reason);
      continue;
    }
    const args = nodes.get(field.node) ?? new Map<string, unknown>();
    args.set(field.parameter, typed.kind === 'reference' ? { $ref: typed.key } : typed.value);
    nodes.set(field.node, args);
    if (field.also !== undefined) nodes.set(field.also, args);
  }
  return {
    errors,
    arguments: Object.fromEntries(
      [...nodes].map(([node, args]) => [node, Object.fromEntries(args)]),
    ),
  };
}

/**
 * The arguments to send, or for each field that is missing why. Empty optional fields keep their
 * default.
 */
export function argumentsOf(
  fields: readonly ArgumentField[],
  texts: ReadonlyMap<string, string>,
): ParsedForm {
  const { arguments: args, errors } = readArguments(fields, texts);
  return errors.size > 0 ? { ok: false, errors } : { ok: true, arguments: args };
}

/**
 * The part of a refusal that belongs to fields: `missing-argument` names one, `invalid-request` points
 * at several.
 */
export function fieldErrorsOf(problem: Problem, fields: readonly ArgumentField[]): FieldErrors {
  const errors = new Map<string, string>();
  const node = problem['node'];
  const parameter = problem['parameter'];
  if (typeof node === 'string' && typeof parameter === 'string') {
    const id = fieldId(node, parameter);
    if (fields.some((field) => field.id === id)) errors.set(id, problem.detail);
  }
  for (const { field: pointer, message } of problem.errors ?? []) {
    const [, root, pointedNode, pointedParameter] = pointer.split('/');
    if (root !== 'arguments' || pointedNode === undefined || pointedParameter === undefined)
      continue;
    const id = fieldId(pointedNode, pointedParameter);
    if (fields.some((field) => field.id === id)) errors.set(id, message);
  }
  return errors;
}

/** The texts of a form that holds these arguments, which are given as node → parameter → value. */
export const typedTexts = (
  args: Readonly<Record<string, Readonly<Record<string, unknown>>>>,
): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(args).flatMap(([node, values]) =>
      Object.entries(values).map(
        ([parameter, value]) => [fieldId(node, parameter), typedText(value)] as const,
      ),
    ),
  );
