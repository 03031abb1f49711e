/** The runs of this DAG, newest first; choosing one shows it. */
import type { InvocationStatus } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect, useMemo, useState } from 'react';
import { Link } from 'wouter';
import { useStore } from 'zustand';
import { listInvocations, type InvocationPage } from '../api/invocations.ts';
import type { ApiProblem } from '../api/request.ts';
import { Button } from '../design/primitives/Button.tsx';
import { paced } from '../live/pace.ts';
import { serverClock } from '../live/server-clock.ts';
import { liveStore } from '../live/stream.ts';
import { useLive } from '../live/use-live.ts';
import { earlierInvocationsOf, type EarlierInvocation } from './earlier-invocations.ts';
import { durationText } from './format-amount.ts';
import { levelWords } from './levels.ts';
import { Mark } from './marks/Mark.tsx';
import { StateMark } from './marks/StateMark.tsx';
import type { MarkKind } from './marks/mark-shapes.ts';
import { ProblemNote } from './ProblemNote.tsx';
import { runAddress } from './run-address.ts';
import { useRun } from './run-store.ts';
import { statusWords } from './status-words.ts';
import { inputText, outputText } from '../runs/run-texts.ts';
import { dateTimeText } from '../runs/time-text.ts';
import { shortId } from './short-id.ts';
import styles from './InvocationsPanel.module.css';

interface InvocationsPanelProps {
  readonly dag: DagName;
}

const LIST_INTERVAL_MS = 1_000;

export function InvocationsPanel({ dag }: InvocationsPanelProps) {
  const { listed, askedAtMs, loadOlder } = useListed(dag);
  const { problem } = listed;
  const view = useLive((state) => state.view);
  const shown = useRun((run) => run.invocation);
  const { epochMs: clusterStartMs, offsetMs } = useStore(serverClock);
  const invocations = useMemo(
    () =>
      earlierInvocationsOf(dag, listed.invocations, view, clusterStartMs).filter(
        // Events name a DAG only by name, so an unlisted older run may belong to a former DAG of that name.
        ({ record, startedAtMs = 0 }) => record !== undefined || startedAtMs > askedAtMs + offsetMs,
      ),
    [dag, listed.invocations, view, clusterStartMs, askedAtMs, offsetMs],
  );
  // The connection badge already reports an unreachable server.
  const isTold = problem?.type === 'unreachable' && invocations.length > 0;
  return (
    <section aria-label="Runs of this DAG" className={styles['panel']}>
      {problem !== undefined && !isTold && <ProblemNote problem={problem} />}
      {invocations.length === 0 && problem === undefined && (
        <p className={styles['empty']}>
          Nothing has run yet. Press Run, and every run of this DAG is listed here.
        </p>
      )}
      <ol className={styles['list']}>
        {invocations.map((entry) => (
          <li key={entry.invocation}>
            <InvocationLink dag={dag} entry={entry} isShown={entry.invocation === shown} />
          </li>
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
  readonly problem: ApiProblem | undefined;
}

const NOTHING_LISTED: Listed = { invocations: [], cursor: undefined, problem: undefined };

/** Replaces the first page. Older pages stay if the new page overlaps the rows already loaded. */
function withNewest(before: Listed, page: InvocationPage): Listed {
  const last = page.invocations.at(-1)?.invocation;
  const index = before.invocations.findIndex(({ invocation }) => invocation === last);
  const older = before.invocations.slice(index + 1);
  const isKept = before.hasOlderPages === true && index !== -1;
  return isKept
    ? { ...before, invocations: [...page.invocations, ...older], problem: undefined }
    : { ...page, problem: undefined };
}

/** The list of a DAG's runs. Reloads at most once a second when the stream reports a newer run. */
function useListed(dag: DagName) {
  const [listed, setListed] = useState(NOTHING_LISTED);
  const [askedAtMs, setAskedAtMs] = useState(0);
  useEffect(() => {
    let isMounted = true;
    const ask = async () => {
      const sentAtMs = performance.now();
      const answer = await listInvocations({ dag });
      if (!isMounted) return;
      if (answer.ok) setAskedAtMs(sentAtMs);
      // Poll until the running invocations have their results.
      if (answer.ok && answer.value.invocations.some(({ status }) => status === 'running'))
        askSoon();
      setListed((before) =>
        answer.ok ? withNewest(before, answer.value) : { ...before, problem: answer.problem },
      );
    };
    const askSoon = paced(LIST_INTERVAL_MS, () => void ask());
    askSoon();
    const stop = liveStore.subscribe((now, before) => {
      const isNewer = now.newestOf.get(dag) !== before.newestOf.get(dag);
      if (isNewer || now.cluster !== before.cluster) askSoon();
    });
    return () => {
      isMounted = false;
      stop();
    };
  }, [dag]);
  const loadOlder = async () => {
    const answer = await listInvocations({ dag, cursor: listed.cursor });
    setListed((before) =>
      answer.ok
        ? {
            invocations: [...before.invocations, ...answer.value.invocations],
            cursor: answer.value.cursor,
            hasOlderPages: true,
            problem: undefined,
          }
        : { ...before, problem: answer.problem },
    );
  };
  return { listed, askedAtMs, loadOlder };
}

interface InvocationLinkProps {
  readonly dag: DagName;
  readonly entry: EarlierInvocation;
  readonly isShown: boolean;
}

function InvocationLink({ dag, entry, isShown }: InvocationLinkProps) {
  const { invocation, status, durationUs, startedAtMs, attempts, reads, record } = entry;
  return (
    <Link
      href={runAddress(dag, invocation)}
      className={styles['entry']}
      aria-current={isShown ? 'true' : undefined}
      data-testid={`invocation-${invocation}`}
      data-status={status}
    >
      <StateMark status={status} />
      <span className={styles['main']}>
        <span className={styles['first']}>
          <span className={styles['status']}>{statusWords[status]}</span>
          {durationUs !== undefined && <span>{durationText(durationUs)}</span>}
          {attempts > 1 && <span>↻ {attempts}</span>}
          <span className={styles['age']}>
            {startedAtMs === undefined ? '' : dateTimeText(startedAtMs)}
          </span>
        </span>
        <span className={styles['second']}>
          <span className={styles['level']}>{levelWords(entry.consistency)}</span>
          {reads !== undefined && (
            <span className={styles['reads']}>
              <Count kind="hit" count={reads.hits} word="hits" />
              <Count kind="miss" count={reads.misses} word="misses" />
              <Count kind="upstream" count={reads.upstream} word="from upstream" />
            </span>
          )}
          <code className={styles['id']}>{shortId(invocation)}</code>
        </span>
        <code className={styles['values']}>
          <span>{record && inputText(record)}</span> → <span>{record && outputText(record)}</span>
        </code>
      </span>
    </Link>
  );
}

interface CountProps {
  readonly kind: MarkKind;
  readonly count: number;
  readonly word: string;
}

function Count({ kind, count, word }: CountProps) {
  if (count === 0) return null;
  return (
    <span className={styles['countOf']}>
      <Mark kind={kind} size={9} />
      {count}
      <span className="visually-hidden"> {word}</span>
    </span>
  );
}
