/** The screen for a run of a single function, without a DAG. */
import type { InvocationId } from '@stormglass/core';
import { useAnswer } from '../api/use-answer.ts';
import { serverPlaces } from '../app/server-places.ts';
import { Page } from '../page/Page.tsx';
import { RetryNotice } from '../page/RetryNotice.tsx';
import { PastRunScreen } from './PastRunScreen.tsx';
import { loadPastRun } from './past-run.ts';

export function FunctionRunScreen({ invocation }: { readonly invocation: InvocationId }) {
  const { value, problem } = useAnswer(['past run', invocation], () => loadPastRun(invocation));
  if (value !== undefined) return <PastRunScreen run={value} />;
  if (problem === undefined) return null;
  return (
    <Page title={problem.title} places={serverPlaces('Runs')}>
      <RetryNotice problem={problem} />
    </Page>
  );
}
