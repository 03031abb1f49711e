/**
 * Starts a run from the form: checks the draft, validates the arguments, then invokes.
 * It stops at the first step that fails.
 */
import { startDag } from '@stormglass/client';
import type { DagInvocationBody, Draft, Problem } from '@stormglass/contract';
import type { DagName, DagShape, InvocationId, NodeId } from '@stormglass/core';
import type { Backend } from '../../backend/backend.ts';
import { drawingOf } from '../../blocks/drawing.ts';
import {
  type ArgumentField,
  argumentsOf,
  type FieldErrors,
  fieldErrorsOf,
  readTyped,
} from './invocation-form.ts';
import { formOf, mockId, type RunForm } from '../../document/run-form-store.ts';
import { rememberOwnRun } from './own-run.ts';

/** The DAG after the check of its draft, which may have renamed parameters, or found the DAG renamed. */
export interface PreparedDag {
  readonly name: DagName;
  readonly fields: readonly ArgumentField[];
  readonly draft?: Draft;
}

export interface RunRequest {
  /** The token of the session to continue, when there is one. */
  readonly session: string | undefined;
  /** The DAG as it is on the screen, for its mocks. */
  readonly dag?: DagShape;
  /** Sends the request. By default it starts one run. */
  readonly send?:
    | ((dag: DagName, body: DagInvocationBody) => ReturnType<typeof startDag>)
    | undefined;
  /** Resolves to `undefined` if the draft is refused. */
  readonly prepare: () => Promise<PreparedDag | undefined>;
}

export type RunStart =
  | { readonly status: 'started'; readonly invocation: InvocationId; readonly dag: DagName }
  /** The document and the function say why. */
  | { readonly status: 'invalid-draft' }
  | { readonly status: 'incomplete'; readonly errors: FieldErrors }
  | { readonly status: 'refused'; readonly problem: Problem };

/** Names no level, so the run has that of the DAG or its draft. */
export const invocationBodyOf = (
  form: RunForm,
  args: DagInvocationBody['arguments'],
  session: RunRequest['session'],
): DagInvocationBody => ({
  arguments: args,
  ...(!form.traces && { trace: 'off' }),
  ...(session !== undefined && { session }),
});

function mockResultOf(form: RunForm, node: NodeId): [NodeId, unknown] {
  const typed = readTyped(form.mocks.get(mockId(node)) ?? '');
  if (typed.kind === 'reference') return [node, { $ref: typed.key }];
  return [node, 'value' in typed ? typed.value : null];
}

/** A mocked *For each* gets no items, or its row would still send and put. */
export function mockResultsOf(dag: DagShape, form: RunForm): Record<NodeId, unknown> {
  const isMocked = ({ id }: { readonly id: NodeId }) => form.mocks.has(mockId(id));
  const boxes = drawingOf(dag).cards.filter((card) => card.kind === 'each' && isMocked(card));
  return Object.fromEntries([
    ...dag.nodes.filter(isMocked).map(({ id }) => mockResultOf(form, id)),
    ...boxes.map(({ entry }): [NodeId, unknown] => [entry, { items: [], failures: [] }]),
  ]);
}

export async function startRun(backend: Backend, request: RunRequest): Promise<RunStart> {
  const prepared = await request.prepare();
  if (prepared === undefined) return { status: 'invalid-draft' };

  const { name, fields, draft } = prepared;
  const form = formOf(name);
  const args = argumentsOf(fields, form.texts);
  if (!args.ok) return { status: 'incomplete', errors: args.errors };

  const mockResults = request.dag === undefined ? {} : mockResultsOf(request.dag, form);
  const body = {
    ...invocationBodyOf(form, args.arguments, request.session),
    ...(Object.keys(mockResults).length > 0 && { mockResults }),
    draft,
    keepResults: true,
  };
  const response = await (request.send?.(name, body) ?? startDag(backend, name, body));
  if (response.ok) {
    rememberOwnRun(response.value.invocation);
    return { status: 'started', invocation: response.value.invocation, dag: name };
  }
  const errors = fieldErrorsOf(response.problem, fields);
  if (errors.size > 0) return { status: 'incomplete', errors };
  return { status: 'refused', problem: response.problem };
}
