/** The Live view: a steady picture of all runs of a DAG in the last minutes. */
import { type ApiResult, getDag, isCurrent } from '@stormglass/client';
import type { DagTraffic } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { Link, Redirect } from 'wouter';
import { useStore } from 'zustand';
import { liveAddress, runsAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { placeNodes } from '../../author/canvas/layout/place-nodes.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { FindRaces, SubjectTabs } from '../../base/page/SubjectTabs.tsx';
import { LongLabel, TopBar } from '../../base/page/TopBar.tsx';
import { usePresenting } from '../../base/page/use-presenting.ts';
import { SendTraffic } from '../../base/traffic/SendTraffic.tsx';
import { TrafficPanel } from '../../base/traffic/TrafficPanel.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Select } from '../../base/ui/Select.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { spanText } from './figures.ts';
import { HotKeys } from './HotKeys.tsx';
import { FULL_NODE, LiveGraph, type PlacedDag } from './LiveGraph.tsx';
import { LiveHeadline } from './LiveHeadline.tsx';
import { SeriesCharts } from './SeriesCharts.tsx';
import { type Watched, watchWhileVisible } from './traffic-watch.ts';
import page from '../../base/page/Page.module.css';
import styles from './Live.module.css';

const SPANS = [60, 300, 1_800].map((seconds) => ({
  id: String(seconds),
  label: `Last ${spanText(seconds)}`,
}));

type NamedDag = PlacedDag & { readonly name: string };

async function loadDag(backend: Backend, name: string): Promise<ApiResult<NamedDag>> {
  const dag = await getDag(backend, name);
  if (!dag.ok) return dag;
  const nodes = await placeNodes(dag.value, FULL_NODE.height);
  return { ok: true, value: { name: dag.value.name, nodes, edges: dag.value.edges } };
}

/** Changes when the DAG is saved with other nodes or edges, renamed, deleted or restored. */
const shapeOf = ({ traffic, problem }: Watched): string =>
  JSON.stringify([
    problem?.status === 404,
    traffic?.dag,
    traffic?.nodes.map(({ id }) => id),
    traffic?.edges.map(({ from, to }) => [from, to]),
  ]);

function useWatched(dag: string, seconds: number): Watched {
  const backend = useBackend();
  const [watched, setWatched] = useState<Watched>({});
  useEffect(
    () =>
      watchWhileVisible(backend, { dag, seconds }, document, (change) =>
        setWatched((before) => ({ ...before, ...change })),
      ),
    [backend, dag, seconds],
  );
  const shape = (watched.traffic ?? watched.problem) && shapeOf(watched);
  // Events are paused, so the figures are the only sign that the DAG has changed.
  useEffect(() => {
    if (shape !== undefined) void reloadQueries(backend);
  }, [backend, shape]);
  return watched;
}

function NoTraffic({ dag }: { readonly dag: string }) {
  return (
    <section className={styles['empty']} aria-label="No traffic" data-region>
      <h2>{useMayChange() ? 'Send traffic' : 'Wait for a call'}, and watch the caches warm up</h2>
      <p>
        Each node then shows its calls, errors and cache hits, and the most read keys show their
        version in every cache. Calls from triggers and programs count too.
      </p>
      <Link href={runsAddress({ dag })}>Earlier runs</Link>
    </section>
  );
}

function Panels({ traffic }: { readonly traffic: DagTraffic }) {
  return (
    <>
      {traffic.runs > 0 ? <HotKeys traffic={traffic} /> : <NoTraffic dag={traffic.dag} />}
      <div className={styles['send']} data-region>
        <TrafficPanel dag={traffic.dag} />
      </div>
      <SeriesCharts traffic={traffic} />
    </>
  );
}

export function LiveScreen({ name }: { readonly name: string }) {
  const backend = useBackend();
  const chosen = useAddressQuery()['seconds'];
  const span = SPANS.find(({ id }) => id === chosen)?.id ?? '60';
  const { value: dag, problem } = useRequest(['placed DAG', name], () => loadDag(backend, name));
  const { traffic, problem: trafficProblem } = useWatched(name, Number(span));
  const isConnected = useStore(backend.connection, isCurrent);
  const presenting = usePresenting();
  useCommandKeys({ leave: () => changeQuery({ present: undefined }) });
  usePageTitle(`Traffic of ${name}`);
  if (problem !== undefined && (dag === undefined || problem.status === 404)) {
    return (
      <Page title={`Traffic of ${name}`} section="DAGs">
        <RetryNotice problem={problem} />
        <Link href="/">All DAGs</Link>
      </Page>
    );
  }
  if (dag !== undefined && dag.name !== name)
    return <Redirect replace to={liveAddress(dag.name)} />;
  const interruption = isConnected
    ? trafficProblem?.detail
    : 'Not connected: these figures are old.';
  return (
    <div className={page['screen']} data-presenting={presenting}>
      <TopBar
        section="DAGs"
        title={name}
        tabs={<SubjectTabs subject={{ kind: 'dag', name }} current="Live" />}
      >
        <FindRaces subject={{ kind: 'dag', name }} />
        <SendTraffic dag={name} variant="plain">
          <LongLabel>Send traffic</LongLabel>
        </SendTraffic>
        <Select
          label="Time shown"
          isLabelHidden
          size="small"
          choices={SPANS}
          value={span}
          onChange={(id) => changeQuery({ seconds: id === '60' ? undefined : id })}
        />
      </TopBar>
      <main className={styles['main']}>
        <div className={styles['headline']} data-region>
          {traffic === undefined ? (
            <p role="status">{trafficProblem?.detail ?? 'Counting runs…'}</p>
          ) : (
            <LiveHeadline traffic={traffic} interruption={interruption} />
          )}
        </div>
        {dag !== undefined && (
          <LiveGraph dag={dag} traffic={traffic} isPresenting={presenting === true} />
        )}
        <div className={styles['panels']}>{dag && traffic && <Panels traffic={traffic} />}</div>
      </main>
    </div>
  );
}
