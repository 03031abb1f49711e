/** *Runs*: the list to work off, and the search of all runs. */
import { listDags, listInvocations, listRunGroups } from '@stormglass/client';
import type { RunGroupList } from '@stormglass/contract';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { dagAddress, type Subject, subjectRunsAddress } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectTabs } from '../../base/page/SubjectTabs.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { Select } from '../../base/ui/Select.tsx';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { MoveDialog } from '../../base/run/again/MoveDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { AllRuns } from './AllRuns.tsx';
import { HoldButton, Holds } from './Holds.tsx';
import { filterNames } from './RunFilters.tsx';
import { ToDo } from './ToDo.tsx';
import page from '../../base/page/Page.module.css';
import styles from './ToDo.module.css';

const GROUPS_MAX = 200;
const VIEWS = { 'to-do': 'To do', all: 'All runs' };

/** Counting costs the server more as the runs grow: 100,000 of them add five seconds. */
const intervalOf = (list: RunGroupList | undefined): number =>
  POLL_INTERVAL_MS +
  (list ? list.suspended + list.failed + list.retried + list.dismissed + (list.hidden ?? 0) : 0) /
    20;

function Headline({ list }: { readonly list: RunGroupList }) {
  const { suspended, failed, succeeded = 0, concerns = 0 } = list;
  if (suspended + failed + concerns === 0) return 'Nothing is left to do.';
  const subject =
    succeeded === concerns
      ? `${countText(concerns, 'run has', 'runs have')} succeeded, but`
      : countText(concerns, 'run');
  return (
    <>
      {suspended + failed > 0 && <WaitsAndFailures list={list} />}
      {suspended + failed > 0 && concerns > 0 && ' '}
      {concerns > 0 && (
        <>
          {subject} <span data-tone="danger">{concerns === 1 ? 'needs' : 'need'} a look</span>.
        </>
      )}
    </>
  );
}

function WaitsAndFailures({ list: { suspended, failed } }: { readonly list: RunGroupList }) {
  const failures = suspended > 0 ? failed.toLocaleString('en') : countText(failed, 'run');
  return (
    <>
      {suspended > 0 && (
        <>
          <span data-tone="warning">{countText(suspended, 'run waits', 'runs wait')}</span> for an
          answer{failed > 0 && ', and '}
        </>
      )}
      {failed > 0 && (
        <span data-tone="danger">
          {failures} {failed === 1 ? 'has' : 'have'} failed
        </span>
      )}
      .
    </>
  );
}

function DagChoice() {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const dags = useRequest(['dags'], () => listDags(backend)).value ?? [];
  return (
    <Select
      label="DAG"
      isLabelHidden
      value="*"
      choices={[
        { id: '*', label: 'All DAGs' },
        ...dags.map(({ name }) => ({ id: name, label: name })),
      ]}
      onChange={(name) => {
        if (name !== '*') navigate(`${subjectRunsAddress({ kind: 'dag', name })}?view=to-do`);
      }}
    />
  );
}

function MoveButton({ dag }: { readonly dag: string }) {
  const backend = useBackend();
  const [isOpen, setOpen] = useState(false);
  const { value } = useRequest(['waiting runs', dag], () =>
    listInvocations(backend, { dag, status: 'suspended', limit: 1 }),
  );
  if (!useShowsActions() || (value?.invocations.length ?? 0) === 0) return null;
  return (
    <>
      <Button needs="operate" onPress={() => setOpen(true)}>
        Move to new code…
      </Button>
      {isOpen && <MoveDialog runs={{ dag }} onClose={() => setOpen(false)} />}
    </>
  );
}

/** With a `subject` it is that DAG's or function's tab *Runs*. */
export function RunsScreen({ subject }: { readonly subject?: Subject }) {
  const backend = useBackend();
  const [path] = useLocation();
  const query = useAddressQuery();
  const scope = subject && { [subject.kind]: subject.name };
  // A link to a group may be that of a run which needs no action.
  const needsPerson = !('group' in query) && query['hidden'] === undefined;
  const { value: list, problem } = useRequest(
    ['run groups', scope, needsPerson],
    () => listRunGroups(backend, { ...scope, needsPerson, with: 'concerns', limit: GROUPS_MAX }),
    intervalOf,
  );
  // The view stays when its last filter is cleared, or its last run is settled.
  const [last, setLast] = useState<keyof typeof VIEWS>();
  const isSearch = query['view'] === 'all' || filterNames.some((name) => name in query);
  const isToDo = query['view'] === 'to-do' || 'group' in query;
  const first = (list ?? problem) && (list?.groups.length ? 'to-do' : 'all');
  const view = isSearch ? 'all' : isToDo ? 'to-do' : (last ?? first);
  if (view !== last) setLast(view);
  const Heading = subject === undefined ? 'h1' : 'h2';
  return (
    <Page
      title="Runs"
      section={subject === undefined ? 'Runs' : subject.kind === 'dag' ? 'DAGs' : 'Functions'}
      subject={subject?.name}
      tabs={subject && <SubjectTabs subject={subject} current="Runs" />}
      hasOwnHeading
    >
      <div className={styles['top']}>
        <Heading className={styles['headline']}>
          {view === 'to-do' && list !== undefined ? <Headline list={list} /> : 'Runs'}
        </Heading>
        {subject?.kind === 'dag' && (
          <Link href={dagAddress(subject.name)} title="Edit shows each run as it comes">
            Follow the newest run
          </Link>
        )}
        {subject?.kind === 'dag' && <MoveButton dag={subject.name} />}
        <HoldButton subject={subject} />
        <nav aria-label="Lists of runs" className={styles['views']}>
          {Object.entries(VIEWS).map(([id, title]) => (
            <Link
              key={id}
              href={`${path}?view=${id}`}
              aria-current={id === view ? 'page' : undefined}
            >
              {title}
            </Link>
          ))}
        </nav>
        {subject === undefined && view === 'to-do' && <DagChoice />}
      </div>
      <Holds subject={subject} />
      {view === 'all' ? <AllRuns scope={scope} /> : <RetryNotice problem={problem} />}
      {view !== 'all' && (list ?? problem) === undefined && (
        <p role="status" className={page['empty']}>
          Counting the runs…
        </p>
      )}
      {view === 'to-do' && list !== undefined && (
        <ToDo key={String(needsPerson)} list={list} subject={subject} />
      )}
    </Page>
  );
}
