/** The Live view: the picture of all runs of a DAG in the last minutes. */
import { getDag } from '@stormglass/client';
import type { DagDetail } from '@stormglass/contract';
import { useEffect, useMemo, useRef, useState } from 'react';
import { Link, Redirect } from 'wouter';
import { draftForRun } from '../../author/saving/editor-draft.ts';
import { Questions } from '../../author/saving/Questions.tsx';
import { editAddress, liveAddress, runsAddress } from '../../base/address/addresses.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { useDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { levelOf } from '../../base/document/document.ts';
import { hasDraft } from '../../base/document/open-document.ts';
import { useHasPython } from '../../base/document/use-has-python.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectScreen } from '../../base/page/SubjectScreen.tsx';
import { ToLab } from '../../base/page/SubjectTabs.tsx';
import { LongLabel } from '../../base/page/TopBar.tsx';
import { DagLevel } from '../../base/run/form/DagLevel.tsx';
import { SendTraffic } from '../../base/traffic/SendTraffic.tsx';
import { useTraffic } from '../../base/traffic/traffic-store.ts';
import { StartTraffic } from '../../base/traffic/StartTraffic.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { followedKeyOf } from './key-versions.ts';
import { KeyVersions } from './KeyVersions.tsx';
import { LiveSummary } from './LiveSummary.tsx';
import { SpanSelect, useSpan } from './SpanSelect.tsx';
import { TrafficPicture } from './TrafficPicture.tsx';
import { keptOf } from './updates.ts';
import { type LiveDraft, useDraft } from './use-draft.ts';
import { type Figures, useFigures } from './use-figures.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { useBlockSources, useLoadedBlockSources } from '../../base/blocks/use-block-functions.ts';
import styles from './Live.module.css';

const RepairPanel = lazyComponent(
  async () => (await import('./repair/RepairPanel.tsx')).RepairPanel,
);

function NoTraffic({ dag, draft }: { readonly dag: string; readonly draft: LiveDraft }) {
  const mayChange = useMayChange();
  return (
    <section className={styles['panel']} aria-label="No traffic" data-region>
      <h2>{mayChange ? 'Send traffic' : 'Wait for a call'}, and watch the caches warm up</h2>
      <p>
        Runs then travel through the picture. A hit is a short trip to a cache, and a miss continues
        to the store. Calls from triggers and programs count too.
      </p>
      {mayChange && draft.isDraft === (draft.checked !== undefined) && (
        <StartTraffic dag={dag} draft={draft.checked?.draft} />
      )}
      <Link href={runsAddress({ dag })}>Earlier runs</Link>
    </section>
  );
}

interface PanelsProps {
  readonly dag: DagDetail;
  readonly draft: LiveDraft;
  readonly figures: Figures;
}

/**
 * The picture, and the panels beside it. Both follow one key: the chosen one, else the worst, else the
 * hottest.
 */
function Panels({ dag, draft, figures }: PanelsProps) {
  const { traffic, loss, lostKey, trial } = figures;
  const refusal = useOpenDocument((open) => (draft.isDraft ? open.saveProblem : undefined));
  const [chosen, choose] = useState<string>();
  useLoadedBlockSources();
  const functions = useBlockSources();
  const shown = useMemo(() => ({ ...dag, notes: undefined, functions }), [dag, functions]);
  const kept = traffic && keptOf(traffic, lostKey);
  const keys = traffic?.keys ?? [];
  const followed = followedKeyOf(keys, [chosen, kept?.key ?? lostKey]);
  const isRepaired = traffic?.of === 'draft' && kept !== undefined && kept.doubt === undefined;
  return (
    <>
      <div className={styles['room']} data-region>
        <TrafficPicture
          dag={shown}
          traffic={traffic}
          followed={followed}
          repaired={isRepaired ? loss?.node : undefined}
        />
      </div>
      <div className={styles['side']}>
        {refusal !== undefined && (
          <Notice tone="danger" data-testid="save-problem">
            <strong>The draft is refused.</strong> {refusal.detail}
          </Notice>
        )}
        {traffic?.runs === 0 && trial === undefined && <NoTraffic dag={dag.name} draft={draft} />}
        {traffic && followed && keys.some(({ versions = [] }) => versions.length > 0) && (
          <KeyVersions traffic={traffic} followed={followed} onFollow={choose} />
        )}
        <Suspense>
          {draft.isOpen && (loss ?? trial) !== undefined && (
            <RepairPanel dag={dag} draft={draft} figures={figures} />
          )}
        </Suspense>
      </div>
    </>
  );
}

function LiveActions({
  name,
  draft,
  span,
}: {
  name: string;
  draft: LiveDraft;
  /** Absent while a draft is on trial, whose table names its own. */
  span: string | undefined;
}) {
  const backend = useBackend();
  const open = useDocument();
  const level = levelOf(open);
  const hasPython = useHasPython(open.nodes);
  const sent = useTraffic();
  const isSending = sent?.dag === name && sent.status === 'sending';
  return (
    <>
      {!hasPython && <ToLab dag={name} />}
      {!isSending && (
        <SendTraffic
          dag={name}
          variant="plain"
          checkDraft={draft.isDraft ? () => draftForRun(backend) : undefined}
        >
          <LongLabel>Send traffic</LongLabel>
        </SendTraffic>
      )}
      {span !== undefined && <SpanSelect span={span} />}
      {draft.isOpen && <DagLevel dag={name} level={level} />}
    </>
  );
}

export function LiveScreen({ name }: { readonly name: string }) {
  const backend = useBackend();
  const span = useSpan();
  const { value: dag, problem } = useRequest(['live DAG', name], () => getDag(backend, name));
  const draft = useDraft(name, dag?.name === name ? dag.etag : undefined);
  const figures = useFigures({ kind: 'dag', name }, Number(span), draft);
  const { trial } = figures;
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
  if (problem?.status === 404 && dag === undefined && hasDraft(name))
    return (
      <Redirect replace to={editAddress(name)} state="Live needs a published DAG. Press Publish…" />
    );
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
      actions={<LiveActions name={name} draft={draft} span={trial ? undefined : span} />}
    >
      <main ref={main} className={styles['main']} data-trial={trial && true}>
        <LiveSummary figures={figures} />
        {dag !== undefined && <Panels dag={dag} draft={draft} figures={figures} />}
      </main>
      <Questions />
    </SubjectScreen>
  );
}
