/**
 * Starts a run from the form: saves, validates the arguments, then invokes. It stops at the first step that
 * fails.
 */
import type { ConsistencyLevel, DagName, InvocationId } from '@stormglass/core';
import { startInvocation } from '../api/invocations.ts';
import type { ApiProblem } from '../api/request.ts';
import {
  argumentsOf,
  fieldErrorsOf,
  type ArgumentField,
  type FieldErrors,
} from './invocation-form.ts';
import { formOf } from './run-form-store.ts';
import { rememberOwnRun } from './own-run.ts';

/** The DAG after saving, which may have renamed parameters, or found the DAG renamed. */
export interface PreparedDag {
  readonly name: DagName;
  readonly fields: readonly ArgumentField[];
}

export interface RunRequest {
  readonly level: ConsistencyLevel;
  /** The token of the session to continue, when there is one. */
  readonly session: string | undefined;
  /** Saves functions and document; `undefined` where that was refused. */
  readonly prepare: () => Promise<PreparedDag | undefined>;
}

export type RunStart =
  | { readonly is: 'started'; readonly invocation: InvocationId; readonly dag: DagName }
  /** Saving was refused; the document and the function say why. */
  | { readonly is: 'unsaved' }
  | { readonly is: 'incomplete'; readonly errors: FieldErrors }
  | { readonly is: 'refused'; readonly problem: ApiProblem };

export async function startRun(request: RunRequest): Promise<RunStart> {
  const { level, session } = request;
  const prepared = await request.prepare();
  if (prepared === undefined) return { is: 'unsaved' };

  const { name, fields } = prepared;
  const form = formOf(name);
  const given = argumentsOf(fields, form.texts);
  if (!given.ok) return { is: 'incomplete', errors: given.errors };

  const answer = await startInvocation(name, {
    arguments: given.arguments,
    consistency: level,
    trace: form.traces ? 'full' : 'off',
    ...(session === undefined ? {} : { session }),
  });
  if (answer.ok) {
    rememberOwnRun(answer.value.invocation);
    return { is: 'started', invocation: answer.value.invocation, dag: name };
  }
  const errors = fieldErrorsOf(answer.problem, fields);
  if (errors.size > 0) return { is: 'incomplete', errors };
  return { is: 'refused', problem: answer.problem };
}
