/** A DAG or its run in a space that the person may not change. The DAG follows what others save. */
import { type ApiResult, getDag, getFunction } from '@stormglass/client';
import { functionsCalledBy } from '@stormglass/core';
import { Eye } from 'lucide-react';
import { useEffect } from 'react';
import { Redirect, useRoute } from 'wouter';
import { dagAddress } from '../../base/address/addresses.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { throttle } from '../../base/backend/throttle.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectTabs, ToLab } from '../../base/page/SubjectTabs.tsx';
import { TopBar } from '../../base/page/TopBar.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { type Program, ReadOnlyWorkspace } from './ReadOnlyWorkspace.tsx';
import { RecordedRunScreen } from './RecordedRunScreen.tsx';
import styles from './Past.module.css';

const RELOAD_INTERVAL_MS = 1_000;

async function loadProgram(backend: Backend, name: string): Promise<ApiResult<Program>> {
  const dag = await getDag(backend, name);
  if (!dag.ok) return dag;
  const names = functionsCalledBy(dag.value);
  const responses = await Promise.all(names.map((one) => getFunction(backend, one)));
  const functions = responses.flatMap((response) => (response.ok ? [response.value] : []));
  return (
    responses.find((response) => !response.ok) ?? { ok: true, value: { dag: dag.value, functions } }
  );
}

function SavedDag({ name }: { readonly name: string }) {
  const backend = useBackend();
  const invocation = useRun((run) => run.invocation);
  const hasOwnSpace = useHasRole('edit');
  const { value: program, problem } = useRequest(['program', name], () =>
    loadProgram(backend, name),
  );
  usePageTitle(name);
  useEffect(() => {
    const reload = throttle(RELOAD_INTERVAL_MS, () => void reloadQueries(backend));
    return backend.live.subscribe((now, before) => {
      if (now.clusterChanges !== before.clusterChanges) reload();
    });
  }, [backend]);
  if (program?.dag === undefined || problem?.status === 404) {
    return (
      problem && (
        <Page title={problem.title} section="DAGs">
          <RetryNotice problem={problem} />
        </Page>
      )
    );
  }
  if (program.dag.name !== name) return <Redirect replace to={dagAddress(program.dag.name)} />;
  return (
    <ReadOnlyWorkspace name={name} program={program} dag={name}>
      <TopBar
        section="DAGs"
        title={name}
        tabs={
          <SubjectTabs subject={{ kind: 'dag', name }} current="Edit" invocation={invocation} />
        }
      >
        <ToLab dag={name} />
      </TopBar>
      <section className={styles['band']} aria-label="This DAG">
        <Eye size={16} aria-hidden />
        <p>
          <strong>Read-only.</strong>{' '}
          {hasOwnSpace
            ? 'Take a copy to your own space to change and run it.'
            : 'Open a run, or play it in the Lab.'}
        </p>
      </section>
    </ReadOnlyWorkspace>
  );
}

export function ReadOnlyScreen({ name }: { readonly name: string }) {
  const invocation = useRoute('/d/:dag/r/:run')[1]?.run;
  return invocation === undefined ? (
    <SavedDag name={name} />
  ) : (
    <RecordedRunScreen invocation={invocation} />
  );
}
