/** A DAG in a space that the person may not change. The DAG follows what others save. */
import { type ApiResult, getDag, getFunction } from '@stormglass/client';
import { functionsCalledBy } from '@stormglass/core';
import { useEffect } from 'react';
import { Link, Redirect } from 'wouter';
import { dagAddress, runAddress } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { throttle } from '../../base/backend/throttle.ts';
import { useAuth, useHasRole } from '../../base/backend/use-rights.ts';
import { useHasPython } from '../../base/document/use-has-python.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectScreen } from '../../base/page/SubjectScreen.tsx';
import { ToLab } from '../../base/page/SubjectTabs.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { type Program, ReadOnlyWorkspace } from './ReadOnlyWorkspace.tsx';
import styles from './Run.module.css';

const RELOAD_INTERVAL_MS = 1_000;

async function loadProgram(backend: Backend, name: string): Promise<ApiResult<Program>> {
  const dag = await getDag(backend, name);
  if (!dag.ok) return dag;
  const names = functionsCalledBy(dag.value);
  const responses = await Promise.all(
    names.map((functionName) => getFunction(backend, functionName)),
  );
  const functions = responses.flatMap((response) => (response.ok ? [response.value] : []));
  return (
    responses.find((response) => !response.ok) ?? { ok: true, value: { dag: dag.value, functions } }
  );
}

export function ReadOnlyScreen({ name }: { readonly name: string }) {
  const backend = useBackend();
  const invocation = useRun((run) => run.invocation);
  const { run: chosen } = useAddressQuery();
  const hasOwnSpace = useHasRole('edit');
  const tokenRole = useAuth(({ person }) => person?.tokenRole);
  const { value: program, problem } = useRequest(['program', name], () =>
    loadProgram(backend, name),
  );
  const hasPython = useHasPython(program?.dag?.nodes ?? []);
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
    <SubjectScreen
      subject={{ kind: 'dag', name }}
      current="Edit"
      invocation={invocation}
      actions={!hasPython && <ToLab dag={name} />}
    >
      <main className={styles['viewed']}>
        <p>
          <strong>Read-only.</strong>{' '}
          {tokenRole !== undefined
            ? `Editing needs the role deploy. Your token has the role ${tokenRole}.`
            : hasOwnSpace
              ? 'Take a copy to your own space to change and run it.'
              : 'Open a run, or play it in the Lab.'}{' '}
          {invocation !== undefined && (
            <Link href={runAddress(name, invocation)}>Open the run</Link>
          )}
        </p>
        <ReadOnlyWorkspace name={name} program={program} dag={name} invocation={chosen} />
      </main>
    </SubjectScreen>
  );
}
