/** Starts a retry of a run, or a new run from one of a DAG's nodes. */
import { startDag, startFunction } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { editAddress, listedRunAddress, runAddress } from '../../address/addresses.ts';
import type { Backend } from '../../backend/backend.ts';
import { retryKeyOf } from '../../backend/retry-key.ts';
import { preparerOf } from '../form/editor-draft.ts';
import { rememberOwnRun } from '../form/own-run.ts';
import { noteAllowedToSend } from '../held/held-requests.ts';
import { mocksOf } from '../held/mock-store.ts';
import { noteTry, requestOfTry } from '../held/start-try.ts';

export function codeWords({ dag = '', isDraft }: InvocationStatus): string {
  if (preparerOf(dag) !== undefined) return 'as it is in the editor';
  return isDraft === true ? 'with the draft of this run' : 'as it is published now';
}

interface RerunOptions {
  readonly from?: NodeId;
  readonly dryRun: boolean;
  /** For a dry run: the one unsafe request that may leave. */
  readonly send?: string | undefined;
  readonly renamed?: Record<NodeId, NodeId | null> | undefined;
  /** Lets the requests leave that do not fit those of the failed run. */
  readonly onMismatch?: 'send' | undefined;
  /** The user has confirmed that a superseded run is to be retried. */
  readonly isConfirmed?: boolean;
  /** Words the refusal of a retry that would make the call of a node again, under another id. */
  readonly onGone?: (node: NodeId) => string;
}

/** Resolves to a refusal, or to `undefined` once it has gone to the new run. */
export async function startRerun(
  backend: Backend,
  run: InvocationStatus,
  { from, dryRun, send, renamed, onMismatch, onGone, isConfirmed = false }: RerunOptions,
  navigate: (address: string) => void,
): Promise<string | undefined> {
  const { invocation, dag = '', consistency } = run;
  const hold = dryRun ? { mockResponses: mocksOf(backend), send } : undefined;
  const held = dryRun && 'hold';
  // A redelivery may have succeeded since the run was read.
  const unlessSuperseded = isConfirmed ? undefined : run.mayBeSuperseded;
  if (run.function !== undefined) {
    const idempotencyKey = dryRun ? undefined : retryKeyOf(invocation);
    const body = {
      rerun: { invocation, unlessSuperseded },
      hold,
      onMismatch,
      draft: dryRun ? run.draft : undefined,
    };
    const made = await startFunction(backend, run.function, body, { dryRun: held, idempotencyKey });
    if (!made.ok) return made.problem.detail;
    if (send !== undefined) noteAllowedToSend(made.value.invocation);
    navigate(listedRunAddress({ ...run, invocation: made.value.invocation }));
    return undefined;
  }
  const prepare = preparerOf(dag);
  const prepared = prepare === undefined ? { name: dag, draft: run.draft } : await prepare();
  if (prepared === undefined) return 'The draft has a problem, which the editor shows.';
  const { name, draft } = prepared;
  const rerun = {
    invocation,
    from: from === undefined ? undefined : [from],
    renamed,
    unlessSuperseded,
  };
  // A try goes the same way again, past the waits that it has had answered.
  const tried = dryRun && from === undefined ? requestOfTry(invocation) : undefined;
  const body = {
    rerun,
    hold,
    onMismatch,
    draft,
    consistency,
    mockResults: tried?.mockResults,
    keepResults: true,
  };
  const isRetry = from === undefined && draft === undefined && !dryRun;
  const idempotencyKey = isRetry ? retryKeyOf(invocation) : undefined;
  const response = await startDag(backend, name, body, {
    dryRun: held,
    idempotencyKey,
  });
  if (!response.ok) {
    const { type, node, detail } = response.problem;
    return (type === 'retry-does-not-fit' && typeof node === 'string' && onGone?.(node)) || detail;
  }
  if (tried !== undefined) noteTry(response.value.invocation, tried);
  if (send !== undefined) noteAllowedToSend(response.value.invocation);
  if (prepare !== undefined) rememberOwnRun(response.value.invocation);
  navigate((prepare === undefined ? runAddress : editAddress)(name, response.value.invocation));
  return undefined;
}
