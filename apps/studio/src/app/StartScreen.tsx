/**
 * The first screen: examples that run at once, an empty canvas, and the DAGs on the server.
 */
import { listDags, listExamples } from '@stormglass/client';
import type { DagDetail, Example, Problem } from '@stormglass/contract';
import { Plus } from 'lucide-react';
import { useCallback, useEffect, useEffectEvent, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { useStore } from 'zustand';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { useAuth, useMayChange } from '../base/backend/use-rights.ts';
import { BundleButtons } from '../author/bundles/BundleButtons.tsx';
import { bundleStore } from '../author/bundles/bundle-store.ts';
import { downloadDag } from '../author/bundles/download-bundle.ts';
import { Button } from '../base/ui/Button.tsx';
import { Notice } from '../base/ui/Notice.tsx';
import { Shortcut } from '../base/ui/Shortcut.tsx';
import { createDocument } from '../base/document/open-document.ts';
import { storedNames } from '../base/document/stored-document.ts';
import {
  dagAddress,
  DELETED_ADDRESS,
  NODES_ADDRESS,
  SETTINGS_ADDRESS,
  triggersAddress,
} from '../base/address/addresses.ts';
import { DagList } from './DagList.tsx';
import { ExampleCards } from './ExampleCards.tsx';
import { TopBar } from '../base/page/TopBar.tsx';
import { usePageTitle } from '../base/ui/use-page-title.ts';
import styles from './StartScreen.module.css';

const IDLE_AFTER_MS = 600;

interface Catalog {
  readonly examples: readonly Example[] | undefined;
  readonly dags: readonly DagDetail[] | undefined;
  readonly problem: Problem | undefined;
}

const NOTHING_YET: Catalog = {
  examples: undefined,
  dags: undefined,
  problem: undefined,
};

async function loadCatalog(backend: Backend): Promise<Catalog> {
  const [examples, dags] = await Promise.all([listExamples(backend), listDags(backend)]);
  return {
    examples: examples.ok ? examples.value : undefined,
    dags: dags.ok ? dags.value : undefined,
    problem: dags.ok ? (examples.ok ? undefined : examples.problem) : dags.problem,
  };
}

function useCatalog() {
  const backend = useBackend();
  const [catalog, setCatalog] = useState(NOTHING_YET);
  const load = () => void loadCatalog(backend).then(setCatalog);
  const imports = useStore(bundleStore, (state) => state.imports);
  useEffect(() => void loadCatalog(backend).then(setCatalog), [backend, imports]);
  return { catalog, load };
}

/** `onIdle` is called once, shortly after the screen appears, as the time to prefetch. */
export function StartScreen({ onIdle }: { readonly onIdle: () => void }) {
  usePageTitle();
  const mayChange = useMayChange();
  const foreignTitle = useAuth(({ space, person }) =>
    space?.kind === 'personal' && space.space === person?.space ? undefined : space?.title,
  );
  const whenIdle = useEffectEvent(onIdle);
  useEffect(() => {
    const timer = setTimeout(whenIdle, IDLE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  const { catalog, load } = useCatalog();
  const [, navigate] = useLocation();
  const { dags, examples, problem } = catalog;
  const backend = useBackend();
  const [refusal, setRefusal] = useState<string>();
  const download = useCallback(
    (name: string) => void downloadDag(backend, name).then(setRefusal),
    [backend],
  );

  function startEmpty() {
    const taken = new Set((dags ?? []).map(({ name }) => name));
    navigate(dagAddress(createDocument(taken)));
  }

  return (
    <div className={styles['screen']}>
      <TopBar section="DAGs" />
      <main className={styles['main']}>
        <div className={styles['hero']}>
          <div>
            <h1 className={styles['title']}>Draw it. Run it. See every read.</h1>
            <p className={styles['lead']}>
              Functions with state on a real cluster. Watch each one find its keys in a cache, miss,
              or reach upstream, and see which version it got, and why.
            </p>
            <p className={styles['hint']}>
              {mayChange ? (
                <>
                  Open an example and press <Shortcut keys="$mod+Enter" />: it runs at once.
                </>
              ) : (
                'This space is read-only. Open a DAG to see its code and its runs.'
              )}{' '}
              Or <Link href="/lab">break one in the Lab</Link>.
            </p>
          </div>
          {mayChange && (
            <Button variant="primary" data-testid="start-empty" onPress={startEmpty}>
              <Plus size={16} aria-hidden />
              Start empty
            </Button>
          )}
        </div>
        {problem === undefined ? null : (
          <Notice
            tone="danger"
            actions={
              <Button size="small" onPress={load}>
                Retry
              </Button>
            }
          >
            {problem.detail}
          </Notice>
        )}
        {mayChange && (
          <section aria-labelledby="examples-title">
            <h2 id="examples-title" className={styles['section']}>
              Start from an example
            </h2>
            <ExampleCards examples={examples} isMissing={problem !== undefined} />
          </section>
        )}
        <section aria-labelledby="dags-title">
          <div className={styles['sectionBar']}>
            <h2 id="dags-title" className={styles['section']}>
              {foreignTitle === undefined ? 'Your DAGs' : `DAGs in ${foreignTitle}`}
            </h2>
            <BundleButtons onDownloaded={setRefusal} />
            {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
          </div>
          <DagList dags={dags} localNames={storedNames()} onChanged={load} onDownload={download} />
          {mayChange && (
            <p className={styles['hint']}>
              <Link href={DELETED_ADDRESS}>Restore a deleted DAG or function</Link>
            </p>
          )}
          <p className={styles['hint']}>
            <Link href={triggersAddress()}>Triggers: HTTP endpoints and schedules</Link>
          </p>
          <p className={styles['hint']}>
            <Link href={SETTINGS_ADDRESS}>Settings: outbound hosts, secrets and API keys</Link>
          </p>
          <p className={styles['hint']}>
            <Link href={NODES_ADDRESS}>Cluster: machines, storage nodes and scaling</Link>
          </p>
        </section>
      </main>
    </div>
  );
}
