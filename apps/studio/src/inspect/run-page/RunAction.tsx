/** The one main action of a run's page, which follows the run's state. */
import {
  dismissInvocation,
  getEffects,
  getInvocation,
  listRunGroups,
  queryText,
} from '@stormglass/client';
import {
  type InvocationEffects,
  type InvocationStatus,
  isRiskyToRepeat,
  retryAsksFirst,
} from '@stormglass/contract';
import { RotateCw } from 'lucide-react';
import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import {
  listedRunAddress,
  subjectOf,
  subjectRunsAddress,
  whyAddress,
} from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { versionsBehind } from '../../base/backend/past-run.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { codeWords } from '../../base/run/again/start-rerun.ts';
import { useRetry } from '../../base/run/again/use-retry.tsx';
import { HeldRun } from '../../base/run/again/HeldRun.tsx';
import { MoveDialog } from '../../base/run/again/MoveDialog.tsx';
import { CancelButton } from '../../base/run/result/CancelButton.tsx';
import { OpenWaits } from '../../base/run/waits/OpenWaits.tsx';
import { WaitAnswers } from '../../base/run/waits/WaitAnswers.tsx';
import { adviceOn, CANCELLATION_PENDING } from '../../base/text/concern-texts.ts';
import { repeatWarning, writeCountsOf } from '../../base/text/effect-texts.ts';
import { countText } from '../../base/text/format-amount.ts';
import { anomaliesOf } from '../../base/text/run-texts.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { Mismatch } from './Mismatch.tsx';
import { Requests } from './RunCards.tsx';
import { SupersededRun } from './SupersededRun.tsx';
import type { RunPage } from './use-run-page.ts';
import { useVerdict } from './use-verdict.ts';
import { runTitleOf } from '../../base/text/run-label.ts';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { EditBlockLink } from './EditBlockLink.tsx';
import buttons from '../../base/ui/Button.module.css';
import styles from './Run.module.css';

function MainLink({ href, children }: { readonly href: string; readonly children: ReactNode }) {
  return (
    <Link href={href} className={buttons['button'] ?? ''} data-variant="primary" data-size="large">
      {children}
    </Link>
  );
}

function Retry({ page }: { readonly page: RunPage }) {
  const { record, effects } = page;
  const { block } = useVerdict(page);
  const hasBadInput = block?.hasBadInput === true && versionsBehind(page) === 0;
  const backend = useBackend();
  const [question, setQuestion] = useState<{
    effects?: InvocationEffects;
    unknown?: string | undefined;
  }>();
  const [refusal, setRefusal] = useState<string>();
  const [isPending, setPending] = useState(false);
  const { start, startAndSend, questions } = useRetry(record);
  const [asksToSend, setAsksToSend] = useState(false);
  const mismatch = record.isDryRun === true ? undefined : effects?.mismatch;
  async function press() {
    setPending(true);
    // The page may be behind: a redelivery may have succeeded, or somebody else may have retried the run.
    const [fresh, now] = await Promise.all([
      getEffects(backend, record.invocation),
      getInvocation(backend, record.invocation),
    ]);
    if (now.ok && now.value.supersededBy !== undefined) await reloadQueries(backend);
    else if (!fresh.ok) setQuestion({ unknown: fresh.problem.detail });
    else if (fresh.value.runs.at(-1)?.invocation !== record.invocation)
      await reloadQueries(backend);
    else if (record.isDryRun !== true && retryAsksFirst(fresh.value))
      setQuestion({ effects: fresh.value, unknown: fresh.value.unknown.requests });
    else setRefusal(await start());
    setPending(false);
  }
  const warning = record.isDryRun === true ? undefined : effects && repeatWarning(effects);
  return (
    <>
      {hasBadInput && (
        <>
          <div className={styles['main']}>
            <EditBlockLink run={record} isMain>
              Edit with this input
            </EditBlockLink>
          </div>
          <p>With this input the block fails again, until you change it and publish.</p>
        </>
      )}
      <div className={styles[hasBadInput ? 'links' : 'main']}>
        <Button
          variant={hasBadInput ? 'link' : 'primary'}
          size={hasBadInput ? 'small' : 'large'}
          isPending={isPending}
          needs="operate"
          onPress={() => press()}
        >
          {!hasBadInput && <RotateCw size={16} aria-hidden />}{' '}
          {record.isDryRun === true ? 'Dry run again' : 'Retry'}
          {hasBadInput && ' all the same'}
        </Button>
        {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
        {warning !== undefined && <p className={styles['warning']}>{warning}</p>}
      </div>
      {question === undefined && questions}
      <p>
        {record.isDryRun === true
          ? `It tries the same nodes again, ${codeWords(record)}, and writes and sends nothing.`
          : record.dag === undefined
            ? `The function runs again ${codeWords(record)}, with the same arguments and idempotency key.`
            : `The run continues from its last checkpoint, or else from its start, ${codeWords(record)}. What a checkpoint has committed does not run again.`}
      </p>
      {mismatch !== undefined && (
        <div className={styles['links']}>
          <Button variant="link" needs="operate" onPress={() => setAsksToSend(true)}>
            Retry, and send it anyway…
          </Button>
        </div>
      )}
      {mismatch !== undefined && asksToSend && (
        <ActionDialog
          title="Send what does not fit?"
          action="Retry and send"
          variant="danger"
          perform={startAndSend}
          onClose={() => setAsksToSend(false)}
        >
          <strong>{runTitleOf(record)}</strong>
          <Mismatch mismatch={mismatch} />
          <p>
            The retry sends every request, even those that the service already received under
            another key. Check the service’s records before you continue.
          </p>
          {questions}
        </ActionDialog>
      )}
      {question !== undefined && (
        <ActionDialog
          title="Retry, and perhaps send twice?"
          action="Retry anyway"
          variant="danger"
          perform={start}
          onClose={() => setQuestion(undefined)}
        >
          <strong>{runTitleOf(record)}</strong>
          {question.unknown !== undefined && (
            <Notice tone="warning">It is not known what this run sent. {question.unknown}</Notice>
          )}
          <Requests requests={question.effects?.requests.filter(isRiskyToRepeat) ?? []} />
          <p>
            Without a constant idempotency key, a service cannot tell a repeated request from a new
            one. Check the service’s records before you continue.
          </p>
          {questions}
        </ActionDialog>
      )}
    </>
  );
}

/** The way to the group of the run's failure or of one of its concerns, and out of it. */
function GroupLinks({
  run,
  concern,
}: {
  readonly run: InvocationStatus;
  readonly concern?: NonNullable<InvocationStatus['needsPerson']>[number];
}) {
  const backend = useBackend();
  const showsActions = useShowsActions();
  const [refusal, setRefusal] = useState<string>();
  const subject = subjectOf(run);
  const { group, dismissed: isDismissed = false } = concern ?? run;
  const { value } = useRequest(['groups of', subject], () =>
    listRunGroups(backend, { [subject.kind]: subject.name, with: 'concerns' }),
  );
  const others = (value?.groups.find(({ id }) => id === group)?.runs ?? 0) - Number(!isDismissed);
  async function toggle() {
    const response = await dismissInvocation(backend, run.invocation, !isDismissed, { group });
    setRefusal(response.ok ? undefined : response.problem.detail);
    await reloadQueries(backend);
  }
  return (
    <div className={styles['links']}>
      {others > 0 && (
        <Link href={subjectRunsAddress(subject) + queryText({ group })}>
          {others.toLocaleString('en')} more {concern === undefined && 'failed '}like this
        </Link>
      )}
      {isDismissed && <span role="status">Dismissed: it is not in To do.</span>}
      {showsActions && (
        <Button variant="link" needs="operate" onPress={() => toggle()}>
          {isDismissed ? 'Undo' : 'Dismiss'}
        </Button>
      )}
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
    </div>
  );
}

function AfterFailure({ page }: { readonly page: RunPage }) {
  const showsActions = useShowsActions();
  const { record, effects } = page;
  const { dag, retriedBy, supersededBy, handledBy, deleted = false } = record;
  if (retriedBy !== undefined) {
    const newest = effects?.runs.at(-1)?.invocation;
    const invocation = newest === undefined || newest === record.invocation ? retriedBy : newest;
    return (
      <>
        <div className={styles['main']}>
          <MainLink href={listedRunAddress({ ...record, invocation })}>Open the retry</MainLink>
        </div>
        <p>This run has been retried, and a run can be retried only once.</p>
      </>
    );
  }
  const obstacle = [
    dag === undefined &&
      record.isAccepted !== true &&
      'This function already answered its caller, so it cannot be retried. Again starts a new run.',
    deleted && `Restore the ${dag === undefined ? 'function' : 'DAG'} to retry this run.`,
    handledBy !== undefined &&
      'Its onFailure handler has started to undo its work, so it cannot be retried.',
    record.error?.hasCommitted === true &&
      'It called cloud.commit(), so it cannot be retried. Again starts a new run.',
  ].find(Boolean);
  if (supersededBy !== undefined)
    return (
      <>
        <div className={styles['main']}>
          <MainLink href={listedRunAddress({ ...record, invocation: supersededBy })}>
            Open the run that did it
          </MainLink>
        </div>
        <SupersededRun run={record} canRetry={!obstacle} />
      </>
    );
  return (
    <>
      {record.isDryRun === true && !obstacle && <HeldRun key={record.invocation} run={record} />}
      {record.error?.cancellationPending === true && !obstacle && (
        <Notice tone="warning">{CANCELLATION_PENDING} A retry would continue with its work.</Notice>
      )}
      {showsActions && (obstacle ? <p>{obstacle}</p> : <Retry page={page} />)}
      {record.status === 'failed' && (record.group !== undefined || record.dismissed === true) && (
        <GroupLinks run={record} />
      )}
    </>
  );
}

function WhileWaiting({ page: { record, effects } }: { readonly page: RunPage }) {
  const { invocation, waits = [] } = record;
  const [only, second] = waits;
  const cancel = <CancelButton invocation={invocation} look="link" />;
  if (only === undefined || second !== undefined) {
    return (
      <>
        <OpenWaits />
        <div className={styles['links']}>{cancel}</div>
      </>
    );
  }
  const { committed = 0 } = effects === undefined ? {} : writeCountsOf(effects);
  const kept = `The run’s ${committed === 1 ? 'write stays' : `${countText(committed, 'write')} stay`} committed.`;
  return (
    <div role="group" aria-label={`The wait ${only.node}`}>
      <WaitAnswers
        key={`${only.node} ${only.until}`}
        invocation={invocation}
        wait={only}
        ifNothingRuns={committed > 0 ? kept : undefined}
      >
        {cancel}
      </WaitAnswers>
    </div>
  );
}

/** For a waiting run whose DAG or functions have changed since it began. */
function MoveLink({ page }: { readonly page: RunPage }) {
  const [isOpen, setOpen] = useState(false);
  const { invocation, waits = [], isDraft, onHold } = page.record;
  const isMovable = (waits.length > 0 || onHold === true) && isDraft !== true;
  if (!useShowsActions() || !isMovable || versionsBehind(page) === 0) return null;
  return (
    <div className={styles['links']}>
      <Button variant="link" needs="operate" onPress={() => setOpen(true)}>
        Move to the newest code…
      </Button>
      {isOpen && <MoveDialog runs={{ ids: [invocation] }} onClose={() => setOpen(false)} />}
    </div>
  );
}

export function RunAction({ page }: { readonly page: RunPage }) {
  const { status, invocation, needsPerson } = page.record;
  const isMarked = anomaliesOf({ marks: page.marks }).length > 0;
  if (status === 'succeeded' && !isMarked && needsPerson === undefined) return null;
  return (
    <section className={styles['action']} aria-label="Next step" data-status={status} data-region>
      {status === 'running' && (
        <div className={styles['main']}>
          <CancelButton invocation={invocation} look="large" />
        </div>
      )}
      {status === 'suspended' && <WhileWaiting page={page} />}
      <MoveLink page={page} />
      {(status === 'failed' || status === 'cancelled') && <AfterFailure page={page} />}
      {needsPerson?.map((concern) => (
        <Fragment key={concern.group}>
          <Notice tone="warning" data-testid="needs-person">
            <Drawn>{concern.message}</Drawn> {adviceOn(concern.type)}
          </Notice>
          <GroupLinks run={page.record} concern={concern} />
        </Fragment>
      ))}
      {status === 'succeeded' && isMarked && (
        <div className={styles['main']}>
          <MainLink href={whyAddress(invocation)}>Why?</MainLink>
        </div>
      )}
    </section>
  );
}
