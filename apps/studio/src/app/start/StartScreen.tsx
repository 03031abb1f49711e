/**
 * The first screen: one's own DAGs, endpoints and functions with their health. Somebody without any sees the
 * shop at work.
 */
import { listExamples } from '@stormglass/client';
import { Plus } from 'lucide-react';
import { useCallback, useEffect, useEffectEvent, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { BundleButtons } from '../../author/bundles/BundleButtons.tsx';
import { bundleStore } from '../../author/bundles/bundle-store.ts';
import { downloadDag } from '../../author/bundles/download-bundle.ts';
import {
  dagAddress,
  DELETED_ADDRESS,
  FUNCTIONS_ADDRESS,
  manualAddress,
  subjectAddress,
  triggersAddress,
} from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useAuth, useMayChange } from '../../base/backend/use-rights.ts';
import { newDag } from '../../base/document/new-dag.ts';
import { storedNames } from '../../base/document/stored-document.ts';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { TopBar } from '../../base/page/TopBar.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { FunctionTable } from '../../inspect/health/FunctionTable.tsx';
import { headlineOf } from '../../inspect/health/health.ts';
import { HealthNotice } from '../../inspect/health/HealthNotice.tsx';
import { Panel, PanelNote, PanelPair } from '../../inspect/health/Panel.tsx';
import { TriggerTable } from '../../inspect/health/TriggerTable.tsx';
import { type Definitions, useDefinitions } from '../../inspect/health/use-definitions.ts';
import { type Health, useHealth } from '../../base/backend/use-health.ts';
import { DagList } from './DagList.tsx';
import { Examples } from './Examples.tsx';
import { LossyDags } from './LossyDags.tsx';
import { NewFunctionButton } from '../function/NewFunctionButton.tsx';
import { useLastRuns } from './use-last-runs.ts';
import { Welcome } from './Welcome.tsx';
import page from '../../base/page/Page.module.css';
import styles from './StartScreen.module.css';

const IDLE_AFTER_MS = 600;
/** Health and last runs decide the order, so the rows wait this long for them instead of moving. */
const ORDER_WAIT_MS = 400;
const FIRST_ROWS = 4;

function useHasPassed(delayMs: number): boolean {
  const [hasPassed, setPassed] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setPassed(true), delayMs);
    return () => clearTimeout(timer);
  }, [delayMs]);
  return hasPassed;
}

function Headline({ health }: { readonly health: Health }) {
  const tokenRole = useAuth(({ person }) => person?.tokenRole);
  const { subject, text = 'Your work' } = health.overview ? headlineOf(health.overview) : {};
  return (
    <div>
      <h1 className={page['title']}>
        {subject && <Link href={subjectAddress(subject)}>{subject.name}</Link>} {text}
      </h1>
      {!useMayChange() && (
        <p className={styles['hint']}>
          {tokenRole === undefined
            ? 'This space is read-only.'
            : `Editing needs the role deploy. Your token has the role ${tokenRole}.`}{' '}
          Open a DAG to see its code and its runs.
        </p>
      )}
    </div>
  );
}

interface OwnWorkProps {
  readonly definitions: Definitions;
  readonly health: Health;
}

function TriggersAndFunctions({ definitions, health }: OwnWorkProps) {
  const { functions = [], triggers = [] } = definitions;
  return (
    <PanelPair>
      <Panel
        title="Endpoints and schedules"
        aside={
          <Link href={triggersAddress()}>
            {triggers.length === 0 ? 'Triggers' : `All ${triggers.length}`}
          </Link>
        }
      >
        {triggers.length === 0 ? (
          <PanelNote>
            A trigger gives a DAG or a function a URL, or runs it on a schedule.
          </PanelNote>
        ) : (
          <TriggerTable triggers={triggers} health={health} rowsMax={FIRST_ROWS} />
        )}
      </Panel>
      <Panel
        title="Functions"
        aside={functions.length > 0 && <Link href={FUNCTIONS_ADDRESS}>All {functions.length}</Link>}
      >
        {functions.length === 0 ? (
          <PanelNote>There is no function yet.</PanelNote>
        ) : (
          <FunctionTable {...{ functions, definitions, health }} rowsMax={FIRST_ROWS} />
        )}
      </Panel>
    </PanelPair>
  );
}

/** `onIdle` is called once, shortly after the screen appears, as the time to prefetch. */
export function StartScreen({ onIdle }: { readonly onIdle: () => void }) {
  usePageTitle();
  const backend = useBackend();
  const mayChange = useMayChange();
  const [, navigate] = useLocation();
  const whenIdle = useEffectEvent(onIdle);
  useEffect(() => {
    const timer = setTimeout(whenIdle, IDLE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(
    () =>
      bundleStore.subscribe(({ imports }, before) => {
        if (imports !== before.imports) void reloadQueries(backend);
      }),
    [backend],
  );
  const [definitions, health] = [useDefinitions(), useHealth()];
  const { value: examples, problem } = useRequest(['examples'], () => listExamples(backend));
  const { dags, functions, triggers } = definitions;
  const runs = useLastRuns(dags);
  const hasWaited = useHasPassed(ORDER_WAIT_MS);
  const [refusal, setRefusal] = useState<string>();
  const download = useCallback(
    (name: string) => void downloadDag(backend, name).then(setRefusal),
    [backend, setRefusal],
  );
  const names = new Set(dags?.map(({ name }) => name));
  const isOrdered = hasWaited || (runs !== undefined && health.overview !== undefined);
  const isLoaded = dags && functions && triggers && examples && isOrdered;
  const localNames = mayChange ? storedNames().filter((name) => !names.has(name)) : [];
  const isEmpty = [dags, functions, triggers].every((list) => list?.length === 0);
  const shop = mayChange && isEmpty ? examples?.find(({ id }) => id === 'shop') : undefined;
  const dagList = dags && <DagList {...{ dags, localNames, health, runs }} onDownload={download} />;
  const actions = (
    <div className={styles['actions']}>
      <BundleButtons onDownloaded={setRefusal} />
      {mayChange && <NewFunctionButton />}
    </div>
  );
  return (
    <div className={page['screen']}>
      <TopBar section="DAGs">
        {mayChange && isLoaded && (
          <Button
            variant={shop === undefined ? 'primary' : 'outline'}
            data-testid="start-empty"
            onPress={() => newDag(backend).then((name) => navigate(dagAddress(name)))}
          >
            <Plus size={16} aria-hidden />
            New DAG
          </Button>
        )}
      </TopBar>
      <main className={styles['scroller']} aria-busy={!isLoaded} data-region>
        <div className={styles['main']}>
          <RetryNotice problem={definitions.problem ?? problem} />
          {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
          {!isLoaded && <h1 className="visually-hidden">Loading your work</h1>}
          {isLoaded && shop !== undefined && (
            <>
              <Welcome shop={shop} />
              <Examples title="Or open an example" examples={examples} />
              {localNames.length > 0 && dagList}
            </>
          )}
          {isLoaded && shop === undefined && (
            <>
              <div className={styles['head']}>
                <Headline health={health} />
                {actions}
              </div>
              <HealthNotice health={health} />
              <LossyDags dags={dags} />
              {dagList}
              <TriggersAndFunctions definitions={definitions} health={health} />
              {mayChange && <Examples title="Examples" examples={examples} />}
            </>
          )}
          {isLoaded && mayChange && (
            <div className={styles['head']}>
              <p className={styles['ways']}>
                <Link href={manualAddress('start/tutorial')}>Follow the tutorial</Link>
                <Link href={DELETED_ADDRESS}>Restore a deleted DAG or function</Link>
              </p>
              {shop !== undefined && actions}
            </div>
          )}
        </div>
      </main>
    </div>
  );
}
