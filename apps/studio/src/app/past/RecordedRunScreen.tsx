/** The screen for a run that has no editor: that of a single function, or one in a read-only space. */
import type { InvocationId } from '@stormglass/core';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { PastRunScreen } from './PastRunScreen.tsx';
import { loadPastRun } from '../../base/backend/past-run.ts';

export function RecordedRunScreen({ invocation }: { readonly invocation: InvocationId }) {
  const backend = useBackend();
  const { value, problem } = useRequest(['past run', invocation], () =>
    loadPastRun(backend, invocation),
  );
  if (value !== undefined) return <PastRunScreen run={value} />;
  if (problem === undefined) return null;
  return (
    <Page title={problem.title} section="Runs">
      <RetryNotice problem={problem} />
    </Page>
  );
}
