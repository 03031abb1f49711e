/** The Live view: a steady picture of all runs of a DAG in the last minutes. */
import { type ApiResult, getDag, isCurrent } from '@stormglass/client';
import type { DagDetail } from '@stormglass/contract';
import { lazy, useEffect, useRef } from 'react';
import { Link, Redirect } from 'wouter';
import { useStore } from 'zustand';
import { placeNodes } from '../../author/canvas/layout/place-nodes.ts';
import { draftForRun } from '../../author/saving/editor-draft.ts';
import { Questions } from '../../author/saving/Questions.tsx';
import { liveAddress, runsAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { useDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { levelOf } from '../../base/document/document.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectScreen } from '../../base/page/SubjectScreen.tsx';
import { ToLab } from '../../base/page/SubjectTabs.tsx';
import { LongLabel } from '../../base/page/TopBar.tsx';
import { usePresenting } from '../../base/page/use-presenting.ts';
import { DagLevel } from '../../base/run/form/DagLevel.tsx';
import { SendTraffic } from '../../base/traffic/SendTraffic.tsx';
import { useTraffic } from '../../base/traffic/traffic-store.ts';
import { TrafficPanel } from '../../base/traffic/TrafficPanel.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { spanText } from './figures.ts';
import { HotKeys } from './HotKeys.tsx';
import { FULL_NODE, LiveGraph, type PlacedDag } from './LiveGraph.tsx';
import { LiveHeadline } from './LiveHeadline.tsx';
import { SeriesCharts } from './SeriesCharts.tsx';
import { keptOf } from './updates.ts';
import { type LiveDraft, useDraft } from './use-draft.ts';
import { type Figures, useFigures } from './use-figures.ts';
import styles from './Live.module.css';

const RepairPanel = lazy(async () => ({
  default: (await import('./repair/RepairPanel.tsx')).RepairPanel,
}));

const SPANS = [60, 300, 1_800].map((seconds) => ({
  id: String(seconds),
  label: `Last ${spanText(seconds)}`,
}));

type LoadedDag = PlacedDag & { readonly detail: DagDetail };

async function loadDag(backend: Backend, name: string): Promise<ApiResult<LoadedDag>> {
  const dag = await getDag(backend, name);
  if (!dag.ok) return dag;
  const nodes = await placeNodes(dag.value, FULL_NODE.height);
  return { ok: true, value: { detail: dag.value, nodes, edges: dag.value.edges } };
}

function NoTraffic({ dag }: { readonly dag: string }) {
  return (
    <section className={`${styles['empty']} ${styles['keys']}`} aria-label="No traffic" data-region>
      <h2>{useMayChange() ? 'Send traffic' : 'Wait for a call'}, and watch the caches warm up</h2>
      <p>
        Each node then shows its calls, errors and cache hits, and the most read keys show their
        newest versions and the caches that hold them. Calls from triggers and programs count too.
      </p>
      <Link href={runsAddress({ dag })}>Earlier runs</Link>
    </section>
  );
}

interface SideProps {
  readonly dag: DagDetail;
  readonly draft: LiveDraft;
  readonly figures: Figures;
}

function Side({ dag, draft, figures }: SideProps) {
  const { traffic, loss, trial } = figures;
  const mayChange = useMayChange();
  const refusal = useOpenDocument((open) => (draft.isDraft ? open.saveProblem : undefined));
  const hasRepairs = draft.isOpen && (loss ?? trial) !== undefined;
  return (
    <div className={styles['side']} data-repairs={hasRepairs}>
      {refusal !== undefined && (
        <Notice tone="danger" data-testid="save-problem">
          <strong>The draft is refused.</strong> {refusal.detail}
        </Notice>
      )}
      <Suspense>{hasRepairs && <RepairPanel dag={dag} draft={draft} figures={figures} />}</Suspense>
      {trial === undefined && traffic !== undefined && <SeriesCharts traffic={traffic} />}
      {trial === undefined && mayChange && (
        <div className={styles['send']} data-region>
          {draft.isDraft === (draft.checked !== undefined) && (
            <TrafficPanel dag={dag.name} draft={draft.checked?.draft} />
          )}
        </div>
      )}
    </div>
  );
}

function LiveActions({
  name,
  draft,
  span,
  isSpanFixed,
}: {
  name: string;
  draft: LiveDraft;
  span: string;
  isSpanFixed: boolean;
}) {
  const backend = useBackend();
  const level = levelOf(useDocument());
  return (
    <>
      <ToLab dag={name} />
      <SendTraffic
        dag={name}
        variant="plain"
        checkDraft={draft.isDraft ? () => draftForRun(backend) : undefined}
      >
        <LongLabel>Send traffic</LongLabel>
      </SendTraffic>
      <Select
        label="Time shown"
        isLabelHidden
        isDisabled={isSpanFixed}
        choices={SPANS}
        value={span}
        onChange={(id) => changeQuery({ seconds: id === '60' ? undefined : id })}
      />
      {draft.isOpen && <DagLevel dag={name} level={level} />}
    </>
  );
}

export function LiveScreen({ name }: { readonly name: string }) {
  const backend = useBackend();
  const chosen = useAddressQuery()['seconds'];
  const span = SPANS.find(({ id }) => id === chosen)?.id ?? '60';
  const { value: dag, problem } = useRequest(['placed DAG', name], () => loadDag(backend, name));
  const draft = useDraft(name, dag?.detail.name === name ? dag.detail.etag : undefined);
  const figures = useFigures(name, Number(span), draft);
  const { traffic, loss, lostKey, trial, problem: trafficProblem } = figures;
  const isConnected = useStore(backend.connection, isCurrent);
  const presenting = usePresenting();
  const main = useRef<HTMLElement>(null);
  const sent = useTraffic();
  const sentAtMs = sent?.status === 'sending' ? sent.startedAtMs : undefined;
  // New traffic is what the page is about, and the headline tells its effect.
  useEffect(() => {
    if (sentAtMs === undefined) return;
    changeQuery({ of: undefined });
    main.current?.scrollTo({ top: 0 });
  }, [sentAtMs]);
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
  if (dag !== undefined && dag.detail.name !== name)
    return <Redirect replace to={liveAddress(dag.detail.name)} />;
  const interruption = isConnected
    ? trafficProblem?.detail
    : 'Not connected: these figures are old.';
  const kept = traffic && keptOf(traffic, lostKey);
  const isRepaired = traffic?.of === 'draft' && kept !== undefined && kept.doubt === undefined;
  return (
    <SubjectScreen
      subject={{ kind: 'dag', name }}
      current="Live"
      state={
        draft.isDraft && (
          <span className={styles['draft']} data-testid="save-state" role="status">
            Draft
          </span>
        )
      }
      actions={
        <LiveActions
          name={name}
          draft={draft}
          span={trial ? '1800' : span}
          isSpanFixed={trial !== undefined}
        />
      }
    >
      <main ref={main} className={styles['main']}>
        <div className={styles['headline']} data-region>
          {traffic === undefined ? (
            <p role="status">{trafficProblem?.detail ?? 'Counting runs…'}</p>
          ) : (
            <LiveHeadline traffic={traffic} about={lostKey} interruption={interruption} />
          )}
        </div>
        {dag !== undefined && (
          <div className={styles['panels']}>
            <LiveGraph
              dag={dag}
              traffic={traffic}
              repaired={isRepaired ? loss?.node : undefined}
              isPresenting={presenting === true}
            />
            {traffic !== undefined &&
              (traffic.runs > 0 ? (
                <HotKeys traffic={traffic} about={kept?.key ?? lostKey} />
              ) : (
                <NoTraffic dag={name} />
              ))}
            <Side dag={dag.detail} draft={draft} figures={figures} />
          </div>
        )}
      </main>
      <Questions />
    </SubjectScreen>
  );
}
