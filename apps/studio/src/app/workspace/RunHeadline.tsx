/** The headline of the run on the canvas. A failure, a conflict or a lost update takes it. */
import { isCurrent } from '@stormglass/client';
import type { InvocationStatus, Problem } from '@stormglass/contract';
import { Copy, X } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { useStore } from 'zustand';
import { listedRunAddress, type ListedRun } from '../../base/address/addresses.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { leadingConflictOf, useRunConflicts } from '../../base/backend/run-conflicts.ts';
import {
  isOpen,
  type RunState,
  runStoreOf,
  shownDurationUs,
  shownStatus,
  useRun,
} from '../../base/backend/run-store.ts';
import { useRunMarks } from '../../base/backend/use-run-marks.ts';
import { useRunningDuration } from '../../base/backend/use-running-duration.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { levelOf } from '../../base/document/document.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { useIsDraft } from '../../base/document/use-is-draft.ts';
import { useHasPython } from '../../base/document/use-has-python.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { ownRun } from '../../base/run/form/own-run.ts';
import { ConflictCaption } from '../../base/run/marks/ConflictCaption.tsx';
import { Mark } from '../../base/ui/Mark.tsx';
import { RaceLink } from '../../base/run/marks/RaceLink.tsx';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { CancelButton } from '../../base/run/result/CancelButton.tsx';
import { flowSummaryOf } from '../../base/text/flow-texts.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { shortId } from '../../base/text/run-texts.ts';
import { updateOf } from '../../base/text/update-text.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { commands, offeredCommands } from '../../base/ui/commands.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { useMergedRuns } from '../../base/dag-picture/merged-runs-store.ts';
import { twoRunsStore } from '../two-runs-store.ts';
import { MergedHeadline } from './MergedHeadline.tsx';
import { useDrawnTextOf } from '../../base/blocks/drawn-names.ts';
import { type RunVerdict, runVerdictOf, verdictText } from '../../base/run/run-verdict.ts';
import styles from './RunHeadline.module.css';

const RetryDraftDialog = lazyComponent(
  async () => (await import('../../base/run/again/RetryDraftDialog.tsx')).RetryDraftDialog,
);

const HeldRun = lazyComponent(
  async () => (await import('../../base/run/again/HeldRun.tsx')).HeldRun,
);

const TriedWait = lazyComponent(async () => (await import('./TriedWait.tsx')).TriedWait);

/** The first wait that a dry run has reached. There it times out immediately, where a real run would wait. */
function useTriedWait(run: RunState) {
  const { nodes } = useDocument();
  if (run.outcome?.isDryRun !== true) return undefined;
  const { error } = run.outcome;
  return nodes.find(
    ({ id, wait }) =>
      wait?.answer !== undefined &&
      (run.nodes.get(id)?.timedOut === true || (error?.type === 'timeout' && error['node'] === id)),
  );
}

function useVerdict(run: RunState): RunVerdict | undefined {
  const { nodes, edges } = useDocument();
  const [functions, marks] = [useBlockSources(), useRunMarks(run.outcome)];
  const status = shownStatus(run);
  return status && runVerdictOf({ ...run, status, marks, program: { nodes, edges, functions } });
}

/** A longer sentence gets smaller print, and two lines. */
const SHORT_LENGTH_MAX = 48;

/** More reads than this have only their count. */
const MARKS_MAX = 12;

function provenanceOf(run: RunState, isLive: boolean) {
  const status = shownStatus(run);
  if (isOpen(status)) return isLive ? 'LIVE' : 'LAST KNOWN STATE';
  if (status === undefined) return run.problem?.status === 404 ? 'NOT FOUND' : 'LOADING';
  return 'RECORDED';
}

function problemWords(problem: Problem, isRetained: boolean): string {
  if (problem.type !== 'invocation-not-found' || !isRetained) return problem.detail;
  return 'The server restarted and no longer has this run; this page kept a copy.';
}

/** The update of a real run that has succeeded, and has committed all of its writes. */
function shownUpdateOf(run: RunState) {
  if (
    shownStatus(run) !== 'succeeded' ||
    run.outcome === undefined ||
    run.outcome.isDryRun === true
  )
    return undefined;
  const nodes = [...run.nodes.values()];
  if (
    nodes.some(({ uncommitted, omitted }) => (uncommitted?.size ?? 0) > 0 || omitted !== undefined)
  )
    return undefined;
  return updateOf(
    nodes.flatMap(({ reads }) => reads),
    nodes.flatMap(({ writes }) => writes),
    run.records
      .filter((record) => record.kind === 'storage.merged')
      .filter(({ invocation }) => invocation === run.invocation),
  );
}

/** The facts that the sentence leaves out. Most runs have only their duration. */
function Notes({ run, isLive }: { readonly run: RunState; readonly isLive: boolean }) {
  const { summary, outcome, problem, nodes, records } = run;
  const { ran, handled } = flowSummaryOf(nodes);
  const durationUs = shownDurationUs(run);
  const runningUs = useRunningDuration(
    shownStatus(run) === 'running' ? summary?.startedAt : undefined,
  );
  const level = levelOf(useDocument());
  // The canvas also follows the runs of other callers.
  const isOfOthers = outcome !== undefined && outcome.invocation !== ownRun();
  const mayLose =
    shownUpdateOf(run)?.isUnchecked === true && outcome?.consistency !== 'serializable';
  const reads = [...nodes.values()].flatMap((node) => node.reads);
  const hits = reads.filter((read) => read.outcome === 'hit').length;
  const notes = [
    isOfOthers && outcome.isDraft === true && 'a draft',
    isOfOthers && outcome.consistency !== level && levelWords(outcome.consistency),
    !isLive && isOpen(shownStatus(run)) && 'last known state',
    outcome?.isDryRun === true && 'dry run, wrote nothing',
    outcome?.isDryRun !== true &&
      shownStatus(run) === 'succeeded' &&
      reads.length > 0 &&
      `${hits.toLocaleString('en')} of ${countText(reads.length, 'read')} hit a cache`,
    ran,
    handled,
    summary !== undefined && summary.attempt > 1 && `attempt ${summary.attempt}`,
    durationUs === undefined
      ? runningUs !== undefined && `for ${durationText(runningUs)}`
      : durationText(durationUs),
    mayLose && 'Two concurrent runs can lose an update',
    problem && problemWords(problem, records.length > 0),
  ];
  return (
    <span>
      {reads.length > 0 && reads.length <= MARKS_MAX && (
        <span className={styles['marks']}>
          {reads
            .toSorted((a, b) => a.outcome.localeCompare(b.outcome))
            .map((read) => (
              <Mark key={read.seq} kind={read.outcome} />
            ))}
        </span>
      )}
      {notes.filter((note) => typeof note === 'string').join(' · ')}
    </span>
  );
}

function Sentence({
  run,
  verdict,
}: {
  readonly run: RunState;
  readonly verdict: RunVerdict | undefined;
}) {
  const hasConflict = useRunConflicts(
    ({ conflicts }) => leadingConflictOf(conflicts) !== undefined,
  );
  const wait = useTriedWait(run);
  const drawn = useDrawnTextOf(useDocument(), run.records);
  const status = shownStatus(run);
  if (status === undefined || verdict === undefined)
    return run.problem === undefined && <strong>Opening the run…</strong>;
  if (wait !== undefined)
    return (
      <span className={styles['sentence']}>
        <StateMark status="suspended" size={16} />
        <strong>A real run would wait at {wait.id}.</strong>
      </span>
    );
  if (verdict.kind === 'done' && hasConflict)
    return (
      <div className={styles['finding']}>
        <ConflictCaption />
      </div>
    );
  const isPlain =
    verdict.kind === 'done' &&
    verdict.shortfall === undefined &&
    verdict.operations.requests.length === 0;
  const shown = isPlain ? shownUpdateOf(run) : undefined;
  // The one key may be the bookkeeping of a box, which the verdict leaves out.
  const update =
    isPlain && verdict.operations.written.some(({ key }) => key === shown?.key) ? shown : undefined;
  const text = update?.change
    ? `Done: ${update.key} ${update.change}.`
    : drawn(verdictText(verdict));
  return (
    <span
      className={styles['sentence']}
      data-marked={verdict.kind === 'anomaly' || undefined}
      data-long={text.length > SHORT_LENGTH_MAX}
    >
      {verdict.kind === 'anomaly' ? (
        <Mark kind="lost" size={16} />
      ) : (
        <StateMark status={verdict.kind === 'refused' ? 'cancelled' : status} size={16} />
      )}
      <strong title={text}>
        {update?.change ? (
          <>
            Done: <code>{update.key}</code>{' '}
            {update.change
              .split(/(^went from | to |^stays )/u)
              .map((part, at) => (at % 2 === 0 ? part : <span key={at}>{part}</span>))}
            .
          </>
        ) : (
          text
        )}
      </strong>
    </span>
  );
}

/** The run's page retries with the code that is published, so a fixed draft is tried from here. */
export function RetryWithDraft({ run }: { readonly run: InvocationStatus }) {
  const [isAsking, setAsking] = useState(false);
  const isLeft =
    run.status === 'failed' && (run.retriedBy ?? run.supersededBy ?? run.handledBy) === undefined;
  const isTrial = run.isDraft === true || run.isDryRun === true;
  if (!useIsDraft() || !isLeft || isTrial || run.error?.hasCommitted === true) return null;
  return (
    <>
      <Button size="small" onPress={() => setAsking(true)}>
        Retry…
      </Button>
      <Suspense>
        {isAsking && <RetryDraftDialog run={run} onClose={() => setAsking(false)} />}
      </Suspense>
    </>
  );
}

function Links({ run }: { readonly run: ListedRun }) {
  const backend = useBackend();
  const merged = useMergedRuns();
  const other = merged?.runs.find(({ invocation }) => invocation !== run.invocation)?.invocation;
  return (
    <>
      <Link href={listedRunAddress(run)}>Open the run</Link>
      <Link href={listedRunAddress(run, { t: 'live', with: other, key: merged?.key })}>Step</Link>
      <IconButton
        label="Stop showing this run"
        data-testid="close-run"
        onPress={() => {
          runStoreOf(backend).setFollow(false);
          changeQuery({ run: undefined });
        }}
      >
        <X size={14} aria-hidden />
      </IconButton>
    </>
  );
}

/** @param otherRun the run of the address, if it ran another graph or other code than the canvas has */
export function RunHeadline({ otherRun }: { readonly otherRun: ListedRun | undefined }) {
  const run = useRun((state) => state);
  const isLive = useStore(useBackend().connection, isCurrent);
  const wait = useTriedWait(run);
  const verdict = useVerdict(run);
  const merged = useMergedRuns();
  const isPlayable = !useHasPython(useDocument().nodes);
  const { dag, invocation } = run;
  const rival = useStore(twoRunsStore, (pair) =>
    pair.includes(invocation ?? '') ? pair.find((one) => one !== invocation) : undefined,
  );
  if (otherRun !== undefined) {
    return (
      <div className={styles['headline']} role="status" data-testid="provenance" data-kind="OTHER">
        <p className={styles['words']}>
          Run {shortId(otherRun.invocation)} ran another version, so it is not drawn here.
        </p>
        <span className={styles['links']}>
          <Links run={otherRun} />
        </span>
      </div>
    );
  }
  if (invocation === undefined) return null;
  const status = shownStatus(run);
  const failed = verdict && 'failure' in verdict ? verdict.failure : undefined;
  const block = verdict?.kind === 'failed' ? verdict.block : undefined;
  const isHeld = failed?.type === 'request-held';
  const culprit = failed?.function === undefined || wait !== undefined ? undefined : failed.node;
  const card = (culprit && block?.card) ?? culprit;
  return (
    <div
      className={styles['headline']}
      role="status"
      aria-live="off"
      data-testid="provenance"
      data-kind={provenanceOf(run, isLive)}
      data-status={isHeld || wait !== undefined ? 'held' : status}
      data-run={invocation}
    >
      <div className={styles['words']}>
        {merged === undefined ? (
          <>
            <Sentence run={run} verdict={verdict} /> <Notes run={run} isLive={isLive} />
          </>
        ) : (
          <MergedHeadline merged={merged} />
        )}
      </div>
      <span className={styles['links']}>
        {isOpen(status) && <CancelButton key={invocation} invocation={invocation} />}
        <Suspense>{wait && <TriedWait run={run} node={wait} />}</Suspense>
        {card !== undefined && (
          <Button
            size="small"
            onPress={() => {
              selectNode(card);
              if (block === undefined) openWorkbench('focus');
              else openPanel(card, 'ran');
            }}
          >
            {block === undefined ? 'Open the code' : 'Open the block'}
          </Button>
        )}
        {run.outcome && <RetryWithDraft key={`retry ${invocation}`} run={run.outcome} />}
        {rival !== undefined && merged === undefined && (
          <Button size="small" data-testid="other-run" onPress={() => changeQuery({ run: rival })}>
            Show the other run
          </Button>
        )}
        {(merged ?? shownUpdateOf(run)) !== undefined && (
          <Button data-testid="run-two" onPress={() => offeredCommands().get('run-two')?.()}>
            <Copy size={14} aria-hidden />
            {commands['run-two'].title}
          </Button>
        )}
        {isPlayable && <RaceLink run={invocation} />}
        <Links run={{ dag, invocation }} />
      </span>
      {run.outcome?.isDryRun === true && status === 'failed' && (
        <div className={styles['held']}>
          <Suspense>
            <HeldRun key={invocation} run={run.outcome} />
          </Suspense>
        </div>
      )}
    </div>
  );
}
