/** The runs of this DAG, newest first; choosing one shows it. */
import { listInvocations } from '@stormglass/client';
import type { InvocationPage, InvocationStatus, Problem } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { nowOf, useBackend } from '../../backend/backend.ts';
import { useMayChange } from '../../backend/use-rights.ts';
import { Button } from '../../ui/Button.tsx';
import { throttle } from '../../backend/throttle.ts';
import { useLive } from '../../backend/use-live.ts';
import { earlierInvocationsOf } from './earlier-invocations.ts';
import { ProblemNote } from './ProblemNote.tsx';
import { outerDagsQuery, runAddress } from '../../address/addresses.ts';
import { useRun } from '../../backend/run-store.ts';
import { RunRow } from './RunRow.tsx';
import styles from './InvocationsPanel.module.css';

interface InvocationsPanelProps {
  readonly dag: DagName;
}

const LIST_INTERVAL_MS = 1_000;
/** The events of a run and of its rivals reach the history within this time after its end. */
const MARKS_SETTLE_MS = 2_000;

export function InvocationsPanel({ dag }: InvocationsPanelProps) {
  const backend = useBackend();
  const { listed, requestedAtMs, loadOlder } = useListed(dag);
  const { problem } = listed;
  const view = useLive((state) => state.view);
  const shown = useRun((run) => run.invocation);
  const { epochMs: clusterStartMs, offsetMs } = useStore(backend.clock);
  const invocations = useMemo(
    () =>
      earlierInvocationsOf(dag, listed.invocations, view, clusterStartMs).filter(
        // Events name a DAG only by name, so an unlisted older run may belong to a former DAG of that name.
        ({ record, startedAtMs = 0 }) =>
          record !== undefined || startedAtMs > requestedAtMs + offsetMs,
      ),
    [dag, listed.invocations, view, clusterStartMs, requestedAtMs, offsetMs],
  );
  // The connection badge already reports an unreachable server.
  const isReported = problem?.type === 'unreachable' && invocations.length > 0;
  const mayChange = useMayChange();
  return (
    <section aria-label="Runs of this DAG" className={styles['panel']}>
      {problem !== undefined && !isReported && <ProblemNote problem={problem} />}
      {invocations.length === 0 && problem === undefined && (
        <p className={styles['empty']}>
          Nothing has run yet. {mayChange && 'Press Run, and every run of this DAG is listed here.'}
        </p>
      )}
      <ol className={styles['list']}>
        {invocations.map((entry) => (
          <RunRow
            key={entry.invocation}
            entry={entry}
            href={runAddress(dag, entry.invocation) + outerDagsQuery()}
            isShown={entry.invocation === shown}
          />
        ))}
      </ol>
      {listed.cursor !== undefined && (
        <Button size="small" variant="plain" onPress={() => void loadOlder()}>
          Older runs
        </Button>
      )}
    </section>
  );
}

interface Listed {
  readonly invocations: readonly InvocationStatus[];
  /** Where the next page begins, when there are older runs. */
  readonly cursor?: string | undefined;
  readonly hasOlderPages?: boolean;
  readonly problem: Problem | undefined;
}

const NOTHING_LISTED: Listed = { invocations: [], cursor: undefined, problem: undefined };

/** Replaces the first page. Older pages stay if the new page overlaps the rows already loaded. */
function withNewest(before: Listed, page: InvocationPage): Listed {
  const last = page.invocations.at(-1)?.invocation;
  const index = before.invocations.findIndex(({ invocation }) => invocation === last);
  const older = before.invocations.slice(index + 1);
  const isRetained = before.hasOlderPages === true && index !== -1;
  return isRetained
    ? { ...before, invocations: [...page.invocations, ...older], problem: undefined }
    : { ...page, problem: undefined };
}

/** The list of a DAG's runs. Reloads at most once a second when the stream reports a newer run. */
function useListed(dag: DagName) {
  const backend = useBackend();
  const [listed, setListed] = useState(NOTHING_LISTED);
  const [requestedAtMs, setRequestedAtMs] = useState(0);
  useEffect(() => {
    let isMounted = true;
    let suspended: readonly string[] = [];
    const load = async () => {
      const sentAtMs = performance.now();
      const response = await listInvocations(backend, { dag, with: 'marks' });
      if (!isMounted) return;
      if (response.ok) {
        setRequestedAtMs(sentAtMs);
        suspended = response.value.invocations.flatMap((run) =>
          run.status === 'suspended' ? run.invocation : [],
        );
      }
      // Poll until the running invocations have their results, and the newest ones their marks.
      const isOpen = ({ status, startedAt, durationMs = 0 }: InvocationStatus) =>
        status === 'running' ||
        nowOf(backend).getTime() < Date.parse(startedAt) + durationMs + MARKS_SETTLE_MS;
      if (response.ok && response.value.invocations.some(isOpen)) loadSoon();
      setListed((before) =>
        response.ok ? withNewest(before, response.value) : { ...before, problem: response.problem },
      );
    };
    const loadSoon = throttle(LIST_INTERVAL_MS, () => void load());
    loadSoon();
    const stop = backend.live.subscribe((now, before) => {
      const isNewer = now.newestOf.get(dag) !== before.newestOf.get(dag);
      const hasGoneOn = suspended.some(
        (id) => now.invocations.get(id) !== before.invocations.get(id),
      );
      if (isNewer || hasGoneOn || now.cluster !== before.cluster) loadSoon();
    });
    return () => {
      isMounted = false;
      stop();
    };
  }, [backend, dag]);
  const loadOlder = async () => {
    const response = await listInvocations(backend, { dag, cursor: listed.cursor, with: 'marks' });
    setListed((before) =>
      response.ok
        ? {
            invocations: [...before.invocations, ...response.value.invocations],
            cursor: response.value.cursor,
            hasOlderPages: true,
            problem: undefined,
          }
        : { ...before, problem: response.problem },
    );
  };
  return { listed, requestedAtMs, loadOlder };
}
