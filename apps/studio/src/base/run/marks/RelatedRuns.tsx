/** Links to the runs that a run's record names: its starter, its family and its `onFailure`. */
import { getInvocation } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress, subjectOf } from '../../address/addresses.ts';
import { useBackend } from '../../backend/backend.ts';
import { useRequest } from '../../backend/queries.ts';
import { shortId } from '../../text/run-texts.ts';
import { runLabelOf } from '../../text/run-label.ts';

const RELATIONS = [
  ['startedBy', 'Started by', 'run-started-by'],
  ['handles', 'Cleans up after', 'run-handles'],
  ['retryOf', 'Retry of', 'run-retry-of'],
  ['retriedBy', 'Retried by', 'run-retried-by'],
  ['supersededBy', 'Superseded by', 'run-superseded-by'],
  ['handledBy', 'Handled by', 'run-handled-by'],
] as const;

type Related = Pick<InvocationStatus, (typeof RELATIONS)[number][0]>;

/** A run's address has the name of its DAG or function, which only its own record tells. */
function RunLink({ invocation }: { readonly invocation: string }) {
  const backend = useBackend();
  const { value: run, problem } = useRequest(['starter', invocation], () =>
    getInvocation(backend, invocation),
  );
  const id = <code title={invocation}>{shortId(invocation)}</code>;
  const name = run && runLabelOf(run);
  return run === undefined ? (
    <>
      {id} {problem?.detail}
    </>
  ) : (
    <Link href={listedRunAddress(run)}>
      {subjectOf(run).name}, {!name?.isId && `${name?.text}, `}run {id}
    </Link>
  );
}

export function RelatedRuns({ run }: { readonly run: Related }) {
  return RELATIONS.map(([field, label, testId]) => {
    const other = run[field];
    if (other === undefined || (field === 'startedBy' && other === run.handles)) return null;
    return (
      <p key={field} data-testid={testId}>
        <strong>{label}</strong> <RunLink invocation={other} />
      </p>
    );
  });
}
