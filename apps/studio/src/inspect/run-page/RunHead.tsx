/** The top of a run's page: which run it is, what has happened, and its question or input. */
import { isCurrent } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { topNodeOf, withAllBehind } from '@stormglass/core';
import { Link } from 'wouter';
import { useStore } from 'zustand';
import { subjectOf, triggersAddress, workbenchAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { versionsBehind } from '../../base/backend/past-run.ts';
import { isOpen, useRun } from '../../base/backend/run-store.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { hasPython } from '../../base/document/use-has-python.ts';
import { Mark } from '../../base/ui/Mark.tsx';
import { ConflictCaption } from '../../base/run/marks/ConflictCaption.tsx';
import { skippedBehind } from '../../base/run/marks/refusal.ts';
import { RaceLink } from '../../base/run/marks/RaceLink.tsx';
import { RelatedRuns } from '../../base/run/marks/RelatedRuns.tsx';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { isShortResult } from '../../base/run/result/ResultPanel.tsx';
import { flowSummaryOf } from '../../base/text/flow-texts.ts';
import { durationText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { runFailureOf } from '../../base/text/run-failure.ts';
import { RUN_WORDS } from '../../base/text/run-operations.ts';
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
import { isPause, nodesText, promptOf } from '../../base/text/wait-texts.ts';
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
import type { RunPage } from './use-run-page.ts';
import { ValueText } from '../../base/ui/ValueText.tsx';
import { ForgetButton } from '../../base/page/Forget.tsx';
import { Sentence } from '../../base/blocks/Sentence.tsx';
import { runLabelOf } from '../../base/text/run-label.ts';
import { useVerdict } from './use-verdict.ts';
import { boxesOf, useDrawnText } from '../../base/blocks/drawn-names.ts';
import { EditBlockLink } from './EditBlockLink.tsx';
import { verdictText } from '../../base/run/run-verdict.ts';
import styles from './Run.module.css';
import { ReadSkewNote } from './ReadSkewNote.tsx';

interface Props {
  readonly page: RunPage;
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
    useVerdict(page).verdict.kind !== 'refused' && (!settlement || status === 'succeeded')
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

function Returned({ run }: { readonly run: InvocationStatus }) {
  const verb = (word: string) => <span data-part="verb">{word}</span>;
  const text = JSON.stringify(run.results ?? run.result);
  const streamed = streamedText(text);
  if (streamed !== undefined)
    return (
      <>
        {verb('Streamed')} {streamed}
      </>
    );
  if (!isShortResult(run))
    return (
      <>
        {verb('Returned')}{' '}
        <code>{valueWithin(JSON.stringify(run.result) ?? text ?? '', HEADLINE_LENGTH_MAX)}</code>
      </>
    );
  return (
    <>
      {verb('Returned')} <code data-testid="result-value">{text ?? 'nothing'}</code>
    </>
  );
}

function Headline({ page }: Props) {
  const { record } = page;
  const { verdict, tellsResult } = useVerdict(page);
  const drawn = useDrawnText();
  if (verdict.kind === 'failed') {
    const { block, failure, cause } = verdict;
    return (
      <>
        {block ? <Sentence parts={block.sentence.brief} /> : drawn(failure.node ?? 'The run')}{' '}
        failed: <em data-tone={settlementOf(record)}>{drawn(cause)}</em>
      </>
    );
  }
  if (verdict.kind === 'anomaly') return <em>{verdictText(verdict)}</em>;
  const [wait, second] = verdict.kind === 'waiting' ? (record.waits ?? []) : [];
  const prompt = wait && !second && promptOf(wait);
  if (verdict.kind !== 'done') return prompt || drawn(verdictText(verdict));
  // The page has the reads in its picture, and a long result in a card.
  const text = drawn(verdictText({ ...verdict, operations: { ...verdict.operations, read: [] } }));
  return (
    <>
      {text} {(isShortResult(record) ? tellsResult : text === 'Done.') && <Returned run={record} />}
    </>
  );
}

function Summary({ page }: Props) {
  const { record, program, effects, waits } = page;
  const { verdict, block } = useVerdict(page);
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
  const mentioned = new Set(verdict.kind === 'refused' ? verdict.skipped : []);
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
  const restart = useRun(
    ({ records }) =>
      records
        .filter((one) => one.kind === 'invocation.started')
        .findLast(({ attempt }) => attempt > 1)?.cause,
  );
  const ended = (effects?.runs.length ?? 1) > 1 ? [] : (waits?.ended ?? []).slice(-ENDED_WAITS_MAX);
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
      {restart !== undefined && `It started again. ${restart.replace(/\.?$/u, '.')} `}
      {restart !== undefined && !hasPython(program.functions) && (
        <>
          <RaceLink run={record.invocation} />{' '}
        </>
      )}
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

export function RunHead({ page }: Props) {
  const isLive = useStore(useBackend().connection, isCurrent);
  const { record } = page;
  const { status, invocation, result } = record;
  const label = runLabelOf(record);
  const fields = fieldsOf(record).filter(({ name, text }) => `${name} ${text}` !== label.text);
  const { verdict, tellsResult } = useVerdict(page);
  const isResult = tellsResult && status === 'succeeded' && isShortResult(record);
  const hasResult = (record.results ?? result) !== undefined;
  return (
    <section className={styles['head']} aria-label="This run" data-region>
      <div
        data-testid="provenance"
        data-kind={isOpen(status) ? (isLive ? 'LIVE' : 'LAST KNOWN STATE') : 'RECORDED'}
        data-status={status}
        data-run={invocation}
      >
        <Facts page={page} />
        {!label.isId && (
          <p className={styles['title']} data-testid="run-label">
            {label.text}
          </p>
        )}
        <div className={styles['headline']}>
          <h2 aria-live="polite">
            <Headline page={page} />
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
        {isResult && (verdict.kind === 'anomaly' || (verdict.kind === 'refused' && hasResult)) && (
          <p className={styles['summary']}>
            <Returned run={record} />
          </p>
        )}
        {page.marks?.['read-skew']?.slice(0, 1).map((mark) => (
          <ReadSkewNote key={mark.key} mark={mark} />
        ))}
        <Summary page={page} />
        <ConflictCaption />
      </div>
    </section>
  );
}
