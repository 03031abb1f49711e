/** The top of a run's page: which run it is, what has happened, and its question or input. */
import { isCurrent } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { topNodeOf, withAllBehind } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { Link } from 'wouter';
import { useStore } from 'zustand';
import { subjectOf, triggersAddress, workbenchAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { versionsBehind } from '../../base/backend/past-run.ts';
import { isOpen, useRun } from '../../base/backend/run-store.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { Mark } from '../../base/ui/Mark.tsx';
import { ConflictCaption } from '../../base/run/marks/ConflictCaption.tsx';
import { refusalOf, skippedBehind } from '../../base/run/marks/refusal.ts';
import { RelatedRuns } from '../../base/run/marks/RelatedRuns.tsx';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { isShortResult } from '../../base/run/result/ResultPanel.tsx';
import { flowSummaryOf } from '../../base/text/flow-texts.ts';
import { durationText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { failureHeadline, runFailureOf } from '../../base/text/run-failure.ts';
import { stoppedHeadline, RUN_WORDS } from '../../base/text/run-headline.ts';
import {
  anomaliesOf,
  behindText,
  inputText,
  shortId,
  workText,
} from '../../base/text/run-texts.ts';
import { valueWithin } from '../../base/text/short-value.ts';
import { streamedText } from '../../base/text/streamed-text.ts';
import { timeText } from '../../base/text/time-text.ts';
import { isPause, nodesText, promptOf, waitingText } from '../../base/text/wait-texts.ts';
import { Button } from '../../base/ui/Button.tsx';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import {
  endedWaitText,
  fieldsOf,
  heldSentence,
  timeoutSentence,
  versionLines,
  writesSentence,
} from './run-story.ts';
import { RunChanges } from './RunChanges.tsx';
import type { RunTime } from './time/run-time.ts';
import { causeOf, SLOW_US } from './time/time-cause.ts';
import type { RunPage } from './use-run-page.ts';
import { ValueText } from '../../base/ui/ValueText.tsx';
import { ForgetButton } from '../../base/page/Forget.tsx';
import { Sentence } from '../../base/blocks/Sentence.tsx';
import { Clauses } from '../../base/run/result/Clauses.tsx';
import { runLabelOf } from '../../base/text/run-label.ts';
import { tellsResult, useClauses } from './use-clauses.ts';
import { useFailedBlock } from './use-failed-block.ts';
import { capital } from '../../base/text/phrases.ts';
import { boxesOf, useDrawnText } from '../../base/blocks/drawn-names.ts';
import { useShortfall } from '../../base/run/marks/use-shortfall.ts';
import { EditBlockLink } from './EditBlockLink.tsx';
import styles from './Run.module.css';

interface Props {
  readonly page: RunPage;
}

interface TimedProps extends Props {
  readonly time: RunTime | undefined;
}

const HEADLINE_LENGTH_MAX = 26;
const ENDED_WAITS_MAX = 3;
const WATCHED_KEYS_MAX = 5;

const closeChanges = () => changeQuery({ changes: undefined });

function watchedText(keys: readonly string[]): string {
  const rest = keys.length - WATCHED_KEYS_MAX;
  const shown = keys.slice(0, WATCHED_KEYS_MAX).join(', ') || 'none';
  return rest > 0 ? `${shown} and ${rest} more` : shown;
}

function settlementOf({ retriedBy, supersededBy, dismissed }: InvocationStatus) {
  if (retriedBy !== undefined) return 'retried';
  if (supersededBy !== undefined) return 'superseded';
  return dismissed === true ? 'dismissed' : undefined;
}

function useRefusal({ record, program }: RunPage) {
  const nodes = useRun((run) => run.nodes);
  return record.status === 'succeeded' ? refusalOf(program.dag, nodes) : undefined;
}

const ACTION_WORDS: Readonly<Record<string, string>> = {
  retry: 'Retried',
  cancel: 'Cancelled',
};

function Facts({ page }: Props) {
  const backend = useBackend();
  const { changes } = useAddressQuery();
  const { record, program } = page;
  const { invocation, status, trigger, waitedMs = 0, attempts, ranAs } = record;
  const behind = versionsBehind(page);
  const watched = useRun((run) => run.summary?.watched);
  const needsPerson = record.needsPerson?.some(({ dismissed }) => dismissed !== true) === true;
  const isMarked = anomaliesOf(page).length > 0;
  const question = record.waits?.length === 1 ? record.waits[0]?.question : undefined;
  const settlement = settlementOf(record);
  const name = runLabelOf(record);
  const shape =
    useRefusal(page) === undefined && (!settlement || status === 'succeeded')
      ? status
      : 'cancelled';
  const facts = [
    timeText(record.startedAt, nowOf(backend)),
    workText(record),
    waitedMs > 0 && `waited ${durationText(waitedMs * 1_000)}`,
    levelWords(record.consistency),
    attempts > 1 && `${attempts} attempts`,
    record.isDraft === true
      ? 'a draft'
      : `version\u00A0${(program.dag ?? program.functions[0])?.version ?? '?'}`,
    record.isDryRun === true && 'dry run, wrote nothing',
    ranAs !== undefined && `then called ${ranAs}`,
    record.deleted === true && 'deleted since',
  ];
  return (
    <div className={styles['facts']}>
      <span
        className={styles['tag']}
        data-tone={
          isMarked || needsPerson || status === 'suspended'
            ? 'warning'
            : shape === 'failed'
              ? 'danger'
              : undefined
        }
      >
        {isMarked ? <Mark kind="lost" size={13} /> : <StateMark status={shape} size={13} />}{' '}
        {RUN_WORDS[status]}
        {settlement && `, ${settlement}`}
        {needsPerson && `, ${status === 'failed' ? 'and' : 'but'} needs a look`}
      </span>
      <p>
        Run <code title={invocation}>{shortId(invocation)}</code> ·{' '}
        {facts.filter(Boolean).join(' · ')}
      </p>
      {trigger !== undefined && (
        <p data-testid="run-trigger">
          From the trigger{' '}
          <Link href={triggersAddress(subjectOf(record), { trigger })}>{trigger}</Link>
        </p>
      )}
      {watched !== undefined && (
        <p data-testid="run-watched" title={watched.join('\n')}>
          Keys that its caller may watch: {watchedText(watched)}
        </p>
      )}
      {record.actions?.map(({ action, actor, at }) => (
        <p key={`${action} ${at}`} title={at}>
          {ACTION_WORDS[action] ?? action} by <strong>{actor}</strong>
        </p>
      ))}
      <RelatedRuns run={record} />
      {record.moves && (
        <p data-testid="run-versions">
          {versionLines(record, nowOf(backend)).map((line) => (
            <span key={line} className={styles['line']}>
              {line}
            </span>
          ))}
        </p>
      )}

      {question !== undefined && (
        <details className={styles['whole']}>
          <summary>The whole question</summary>
          <pre tabIndex={0}>{JSON.stringify(question, undefined, 2)}</pre>
        </details>
      )}
      {inputText(record) !== '' && (
        <details className={styles['whole']} data-testid="run-input">
          <summary>The whole input</summary>
          <pre tabIndex={0}>
            <ValueText json={JSON.stringify(record.arguments, undefined, 2) ?? ''} />
          </pre>
        </details>
      )}
      {!isOpen(status) && (
        <ForgetButton
          variant="link"
          what={name.isId ? 'this run' : `the run ${name.text}`}
          body={{ invocations: [invocation] }}
        />
      )}
      {behind > 0 && (
        <Button
          variant="link"
          data-testid="show-changes"
          onPress={() => changeQuery({ changes: 1 })}
        >
          {behindText(behind)}
        </Button>
      )}
      <Dialog
        title="Changes since this run"
        isWide
        isOpen={changes !== undefined}
        onClose={closeChanges}
        actions={<Button onPress={closeChanges}>Close</Button>}
      >
        <RunChanges run={page} />
      </Dialog>
    </div>
  );
}

function Returned({
  run,
  isFirst = true,
}: {
  readonly run: InvocationStatus;
  readonly isFirst?: boolean;
}) {
  const verb = (word: string) => <span data-part="verb">{isFirst ? capital(word) : word}</span>;
  const text = JSON.stringify(run.results ?? run.result);
  const streamed = streamedText(text);
  if (streamed !== undefined)
    return (
      <>
        {verb('streamed')} {streamed}
      </>
    );
  if (!isShortResult(run))
    return (
      <>
        {verb('returned')}{' '}
        <code>{valueWithin(JSON.stringify(run.result) ?? text ?? '', HEADLINE_LENGTH_MAX)}</code>
      </>
    );
  return (
    <>
      {verb('returned')} <code data-testid="result-value">{text ?? 'nothing'}</code>
    </>
  );
}

/** `id 1042 got Yes, sent POST /charge and put order:1042` */
function Did({ page, isSlow = false }: Props & { readonly isSlow?: boolean }) {
  const { record } = page;
  const name = runLabelOf(record);
  const clauses = useClauses(page);
  // A long result has its card, and would push the rest out of view.
  const showsResult = isShortResult(record)
    ? tellsResult(page, clauses)
    : clauses.length === 0 && !isSlow;
  if (clauses.length === 0 && !showsResult) return name.isId ? 'Done' : `${name.text} is done`;
  const hasSubject = !name.isId;
  return (
    <>
      {hasSubject && `${name.text} `}
      <Clauses clauses={clauses} hasSubject={hasSubject} continues={showsResult} />
      {showsResult && clauses.length > 0 && <span data-part="verb"> and </span>}
      {showsResult && <Returned run={record} isFirst={!hasSubject && clauses.length === 0} />}
    </>
  );
}

function Headline({ page, time }: TimedProps) {
  const { record, marks } = page;
  const refusal = useRefusal(page);
  const nodes = useRun((run) => run.nodes);
  const failure = runFailureOf(undefined, record, nodes);
  const [anomaly] = anomaliesOf({ marks });
  const { status, waits = [] } = record;
  const block = useFailedBlock(page);
  const [drawn, shortfall] = [useDrawnText(), useShortfall()];
  const name = runLabelOf(record);
  const subject = name.isId ? 'The run' : name.text;
  const lead = name.isId ? '' : `${subject}: `;
  const stopped = failure && stoppedHeadline(failure);
  if (stopped !== undefined) return lead + drawn(stopped);
  if (failure !== undefined) {
    const { node, thrown, detail } = failure;
    const words =
      (thrown?.name === 'Error' || block !== undefined) && thrown?.message
        ? stripAnsi(thrown.message)
        : undefined;
    const place = block ? <Sentence parts={block.sentence.brief} /> : node && drawn(node);
    return (
      <>
        {name.isId || place === undefined ? (
          <>{place ?? subject} failed:</>
        ) : (
          <>
            {subject} <span data-part="verb">failed at</span> {place}:
          </>
        )}{' '}
        <em data-tone={settlementOf(record)}>
          {words ?? drawn(thrown === undefined ? detail : failureHeadline(failure))}
        </em>
      </>
    );
  }
  if (anomaly !== undefined) {
    return (
      <>
        {name.isId ? 'Done' : `${subject} is done`}, but with{' '}
        <em>{anomaly.mark === 'lost-update' ? 'a lost update' : anomaly.name}</em> on{' '}
        {nodesText(anomaly.keys)}
      </>
    );
  }
  if (refusal !== undefined) return lead + refusal.text;
  if (status === 'succeeded' && shortfall !== undefined)
    return (
      <>
        <Did page={page} isSlow />, but <em>{shortfall}</em>
      </>
    );
  if (status === 'succeeded') {
    const cause = time !== undefined && time.workUs >= SLOW_US ? causeOf(time) : undefined;
    if (cause === undefined) return <Did page={page} />;
    return (
      <>
        <Did page={page} isSlow />, but <em data-tone="slow">{drawn(cause.text)}</em>
      </>
    );
  }
  if (record.onHold === true && waits.length === 0) return `${subject} is on hold`;
  if (status === 'suspended') {
    const [only, second] = waits;
    const prompt = only && !second && promptOf(only);
    return prompt ? `${lead}${prompt}` : `${subject} ${waitingText(waits)}`;
  }
  if (status !== 'running') return `${subject} was cancelled`;
  if (record.heldBy !== undefined) return `${subject} waits for its turn`;
  const running = [...nodes.values()].flatMap((node) =>
    node.status === 'running' ? node.node : [],
  );
  if (running.length === 0) return `${subject} is in progress`;
  return `${lead}${drawn(nodesText(running))} ${running.length === 1 ? 'is' : 'are'} running`;
}

function Summary({ page }: Props) {
  const { record, program, effects, waits } = page;
  const refusal = useRefusal(page);
  const now = nowOf(useBackend());
  const mayChange = useMayChange();
  const nodes = useRun((run) => run.nodes);
  const failure = runFailureOf(undefined, record, nodes);
  const { status, retry } = record;
  const failed = topNodeOf(failure?.node ?? '');
  const edges = program.dag?.edges ?? [];
  // A retry has no events of the nodes that an earlier run has ended, although they have run.
  const behind = withAllBehind([failed], { edges });
  // Beside a failure, a node that a condition has skipped would read as one of its results.
  const isCutShort = status === 'failed' || status === 'cancelled';
  const kept = new Set(skippedBehind(failed, edges, nodes));
  const mentioned = new Set(anomaliesOf(page).length > 0 ? [] : refusal?.skipped);
  const boxes = program.dag === undefined ? [] : boxesOf(program.dag);
  const ownerOf = (id: string) => boxes.find((box) => box.nodes.includes(id))?.id ?? id;
  const idle = [...nodes.values()]
    .filter((node) => node.status === 'skipped' && !mentioned.has(node.node))
    .filter((node) => !isCutShort || node.skipped === undefined || kept.has(node.node))
    .filter((node) => record.retryOf === undefined || behind.has(node.node))
    .map(({ node }) => node)
    .filter((id) => ownerOf(id) !== ownerOf(failed));
  const [wait, second] = status === 'suspended' ? (waits?.open ?? []) : [];
  const writes = effects && status !== 'succeeded' && !isOpen(status) && writesSentence(effects);
  const { handled } = flowSummaryOf(nodes);
  const ended = (effects?.runs.length ?? 1) > 1 ? [] : (waits?.ended ?? []).slice(-ENDED_WAITS_MAX);
  const block = useFailedBlock(page);
  const culprit = failure?.function === undefined || block !== undefined ? undefined : failed;
  return (
    <p className={styles['summary']}>
      {writes && (
        <>
          <strong>{writes.lead}</strong>
          {writes.rest}.{' '}
        </>
      )}
      {wait !== undefined && second === undefined && (
        <>
          The run waits at <strong>{wait.node}</strong>
          {isPause(wait)
            ? ` until ${timeText(wait.until, now)}.`
            : `. ${timeoutSentence(wait, now)}`}{' '}
        </>
      )}
      {ended.map((one) => `${endedWaitText(one, now)}. `)}
      {handled !== undefined && `${handled}. `}
      {idle.length > 0 && `${nodesText([...new Set(idle.map((id) => ownerOf(id)))])} did not run. `}
      {record.onHold === true && 'It continues only when the hold has ended. '}
      {record.heldBy && `${heldSentence(record, record.heldBy, program)} `}
      {retry && `${retry.error.detail} The run continues at ${timeText(retry.at, now)}. `}
      {block && !block.hasBadInput && mayChange && record.deleted !== true && (
        <EditBlockLink run={record}>Edit with this input</EditBlockLink>
      )}
      {culprit !== undefined && mayChange && record.deleted !== true && (
        <Link href={workbenchAddress(record, culprit)}>
          Edit {culprit || failure?.function} with this input
        </Link>
      )}
    </p>
  );
}

export function RunHead({ page, time }: TimedProps) {
  const isLive = useStore(useBackend().connection, isCurrent);
  const { record, marks } = page;
  const { status, invocation, result } = record;
  const fields = fieldsOf(record);
  const isResult =
    tellsResult(page, useClauses(page)) && status === 'succeeded' && isShortResult(record);
  const isMarked = anomaliesOf({ marks }).length > 0;
  const hasResult = (record.results ?? result) !== undefined;
  const hasRefusal = useRefusal(page) !== undefined;
  return (
    <section className={styles['head']} aria-label="This run" data-region>
      <div
        data-testid="provenance"
        data-kind={isOpen(status) ? (isLive ? 'LIVE' : 'LAST KNOWN STATE') : 'RECORDED'}
        data-status={status}
        data-run={invocation}
      >
        <Facts page={page} />
        <div className={styles['headline']}>
          <h2 aria-live="polite">
            <Headline page={page} time={time} />
          </h2>
          {isResult && result !== undefined && (
            <CopyButton text={JSON.stringify(result)} label="Copy the result" />
          )}
          {fields.length > 0 && (
            <dl className={styles['fields']}>
              {fields.map(({ name, text }, at) => (
                <div key={`${name} ${at}`}>
                  <dt>{name}</dt>
                  <dd>{text}</dd>
                </div>
              ))}
            </dl>
          )}
        </div>
        {isOpen(status) && !isLive && <p>The connection is lost. This is the last known state.</p>}
        {isResult && (isMarked || (hasRefusal && hasResult)) && (
          <p className={styles['summary']}>
            <Returned run={record} />
          </p>
        )}
        <Summary page={page} />
        <ConflictCaption />
      </div>
    </section>
  );
}
