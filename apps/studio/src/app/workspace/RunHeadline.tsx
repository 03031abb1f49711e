/** The headline of the run on the canvas. A failure, a conflict or a lost update takes it. */
import { isCurrent } from '@stormglass/client';
import {
  blockCallTest,
  CLAIMING_BLOCKS,
  type InvocationStatus,
  type Problem,
} from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import { Copy, X } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { useStore } from 'zustand';
import { listedRunAddress, type ListedRun } from '../../base/address/addresses.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { versionsBehind } from '../../base/backend/past-run.ts';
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
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { ownRun } from '../../base/run/form/own-run.ts';
import { ConflictCaption } from '../../base/run/marks/ConflictCaption.tsx';
import { Mark } from '../../base/ui/Mark.tsx';
import { refusalOf } from '../../base/run/marks/refusal.ts';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { CancelButton } from '../../base/run/result/CancelButton.tsx';
import { flowSummaryOf } from '../../base/text/flow-texts.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { namesText } from '../../base/text/phrases.ts';
import { runFailureOf } from '../../base/text/run-failure.ts';
import { runHeadlineOf } from '../../base/text/run-headline.ts';
import { anomaliesOf, behindText, shortId } from '../../base/text/run-texts.ts';
import { updateOf } from '../../base/text/update-text.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { commands, offeredCommands } from '../../base/ui/commands.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { useOutdatedRun } from './use-outdated-run.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { partsText } from '../../base/blocks/parts.ts';
import { sentenceOf, sentenceOfCard } from '../../base/blocks/sentence.ts';
import { useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { useMergedRuns } from '../../base/dag-picture/merged-runs-store.ts';
import { MergedHeadline } from './MergedHeadline.tsx';
import { boxesOf, useDrawnTextOf } from '../../base/blocks/drawn-names.ts';
import { useShortfall } from '../../base/run/marks/use-shortfall.ts';
import { failedBlockOf } from '../../base/blocks/kinds/each/failed-block.ts';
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

/** The sentence of the block at which the run has failed. */
function useFailedSentence({ summary, outcome, nodes: calls }: RunState) {
  const { nodes, edges } = useDocument();
  const functions = useBlockSources();
  const failure = runFailureOf(summary, outcome, calls);
  const box = boxesOf({ nodes, edges }).find((card) =>
    card.nodes.includes(topNodeOf(failure?.node ?? '')),
  );
  const inner = box?.row.find(({ id }) => id === failedBlockOf(failure?.thrown?.name)?.node);
  if (box !== undefined && (inner !== undefined || failure?.node === box.entry))
    return failure?.thrown && sentenceOfCard(inner ?? box, { nodes, edges, functions });
  const node = nodes.find(({ id }) => id === failure?.node);
  return node && failure?.thrown && sentenceOf(node, { nodes, edges, functions });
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
  const hasDraft = useIsDraft();
  // The canvas also follows the runs of other callers, which ran what is published or their own draft.
  const isOfOthers = outcome !== undefined && outcome.invocation !== ownRun();
  const mayLose =
    shownUpdateOf(run)?.isUnchecked === true && outcome?.consistency !== 'serializable';
  const reads = [...nodes.values()].flatMap((node) => node.reads);
  const hits = reads.filter((read) => read.outcome === 'hit').length;
  const notes = [
    isOfOthers && (outcome.isDraft === true ? 'a draft' : hasDraft && 'without your draft'),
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

function Sentence({ run }: { readonly run: RunState }) {
  const hasConflict = useRunConflicts(
    ({ conflicts }) => leadingConflictOf(conflicts) !== undefined,
  );
  const [anomaly] = anomaliesOf({ marks: useRunMarks(run.outcome) });
  const graph = useDocument();
  const block = useFailedSentence(run);
  const wait = useTriedWait(run);
  const [drawn, shortfall] = [useDrawnTextOf(graph, run.records), useShortfall()];
  const status = shownStatus(run);
  if (status === undefined) return run.problem === undefined && <strong>Opening the run…</strong>;
  if (wait !== undefined)
    return (
      <span className={styles['sentence']}>
        <StateMark status="suspended" size={16} />
        <strong>A real run would wait at {wait.id}.</strong>
      </span>
    );
  if (status === 'succeeded' && hasConflict)
    return (
      <div className={styles['finding']}>
        <ConflictCaption />
      </div>
    );
  if (anomaly !== undefined) {
    const text = `Done, but marked: ${anomaly.name} on ${namesText(anomaly.keys)}.`;
    return (
      <span className={styles['sentence']} data-marked data-long={text.length > SHORT_LENGTH_MAX}>
        <Mark kind="lost" size={16} />
        <strong title={text}>{text}</strong>
      </span>
    );
  }
  const reads = [...run.nodes.values()].flatMap((node) => node.reads);
  const failure = runFailureOf(run.summary, run.outcome, run.nodes);
  const refusal = status === 'succeeded' ? refusalOf(graph, run.nodes)?.text : undefined;
  // A new attempt gets the recorded responses of the one before, and sends those requests no second time.
  const requests = run.records
    .filter((record) => record.kind === 'fetch.finished')
    .filter((record) => record.status !== undefined && !record.replayed);
  // The keys of *Only new items* are the box's bookkeeping.
  const isClaim = blockCallTest(run.records, CLAIMING_BLOCKS);
  const isOwn = ({ node }: { readonly node?: string | undefined }) => !isClaim(node);
  const update =
    (refusal ?? shortfall) === undefined && requests.length === 0 && reads.every(isOwn)
      ? shownUpdateOf(run)
      : undefined;
  const isDryRun = run.outcome?.isDryRun === true;
  const written = [...run.nodes.values()].flatMap(({ writes, uncommitted }) =>
    writes.filter((write) => uncommitted?.has(write) !== true).filter(isOwn),
  );
  const text = update?.change
    ? `Done: ${update.key} ${update.change}.`
    : drawn(
        runHeadlineOf({
          status,
          refusal,
          failure,
          block: block && partsText(block.brief),
          waitsAt: run.summary?.waitsAt ?? [],
          requests,
          written: written.toSorted((a, b) => a.seq - b.seq),
          read: reads.filter(isOwn).map(({ key }) => key),
          isDryRun,
          shortfall,
        }),
      );
  return (
    <span className={styles['sentence']} data-long={text.length > SHORT_LENGTH_MAX}>
      <StateMark status={refusal === undefined ? status : 'cancelled'} size={16} />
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
  const graph = useDocument();
  const outdated = useOutdatedRun();
  const wait = useTriedWait(run);
  const block = useFailedSentence(run);
  const merged = useMergedRuns();
  const { dag, invocation } = run;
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
  const failed = runFailureOf(run.summary, run.outcome, run.nodes);
  const isHeld = failed?.type === 'request-held';
  const culprit = failed?.function === undefined || wait !== undefined ? undefined : failed.node;
  const box = boxesOf(graph).find(({ nodes }) => nodes.includes(topNodeOf(culprit ?? '')));
  const card = (block && box?.id) ?? culprit;
  const behind = outdated === undefined ? 0 : versionsBehind(outdated);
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
            <Sentence run={run} /> <Notes run={run} isLive={isLive} />
          </>
        ) : (
          <MergedHeadline merged={merged} />
        )}
        {behind > 0 && (
          <Link href={listedRunAddress({ dag, invocation }, { changes: 1 })}>
            {behindText(behind)}
          </Link>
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
        {(merged ?? shownUpdateOf(run)) !== undefined && (
          <Button data-testid="run-two" onPress={() => offeredCommands().get('run-two')?.()}>
            <Copy size={14} aria-hidden />
            {commands['run-two'].title}
          </Button>
        )}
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
