/** The one page of a run, of a DAG or of a function. It leaves the editor's document alone. */
import type { InvocationStatus } from '@stormglass/contract';
import { type InvocationId, topNodeOf } from '@stormglass/core';
import { useState } from 'react';
import { Redirect } from 'wouter';
import { listedRunAddress, subjectOf } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { hasPython } from '../../base/document/use-has-python.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectScreen } from '../../base/page/SubjectScreen.tsx';
import { RunAgainDialog } from '../../base/run/again/RunAgainDialog.tsx';
import { runLabelOf } from '../../base/text/run-label.ts';
import { Button } from '../../base/ui/Button.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { PinButton } from '../runs/PinButton.tsx';
import { ReadOnlyWorkspace } from './ReadOnlyWorkspace.tsx';
import { RunAction } from './RunAction.tsx';
import { MismatchCard, RunCards } from './RunCards.tsx';
import { RunHead } from './RunHead.tsx';
import { useRunTime } from './time/use-run-time.ts';
import { TimeCard } from './TimeCard.tsx';
import { type RunPage, useRunPage } from './use-run-page.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { DrawnTextContext, useDrawnTextOf } from '../../base/blocks/drawn-names.ts';
import { NodeCause } from './NodeCause.tsx';
import styles from './Run.module.css';
import { CompareMenu } from '../across/CompareMenu.tsx';

/** A succeeded run's page opens at the request that its headline names, if a block has sent that. */
function sendingBlockOf({ record, program: { dag, functions }, effects }: RunPage) {
  const own = effects?.requests.filter(({ invocations }) =>
    invocations.includes(record.invocation),
  );
  const sender = own?.find(({ isSafe }) => !isSafe) ?? own?.[0];
  const node = dag?.nodes.find(({ id }) => id === topNodeOf(sender?.node ?? ''));
  const isBlock = dag && node && sentenceOf(node, { ...dag, functions }) !== undefined;
  return record.status === 'succeeded' && isBlock === true ? node?.id : undefined;
}

function AgainButton({ run }: { readonly run: InvocationStatus }) {
  const [isAsking, setAsking] = useState(false);
  if (!useMayChange() || run.deleted === true) return null;
  return (
    <>
      <Button data-testid="run-again" onPress={() => setAsking(true)}>
        Again…
      </Button>
      {isAsking && <RunAgainDialog invocation={run.invocation} onClose={() => setAsking(false)} />}
    </>
  );
}

function LoadedRun({ page }: { readonly page: RunPage }) {
  const { record, program } = page;
  const { invocation, dag } = record;
  const subject = subjectOf(record);
  const time = useRunTime(record, program.dag);
  usePageTitle(`${subject.name}, ${runLabelOf(record).text}`);
  return (
    <SubjectScreen
      subject={subject}
      current="Runs"
      invocation={invocation}
      absence={absenceOf(record)}
      actions={
        <>
          <PinButton run={record} />
          <CompareMenu run={record} />
          <AgainButton run={record} />
        </>
      }
    >
      <main className={styles['page']}>
        <RunHead page={page} />
        <div className={styles['side']}>
          <RunAction page={page} />
          <RunCards page={page} />
        </div>
        <div className={styles['body']}>
          <MismatchCard page={page} />
          <ReadOnlyWorkspace
            name={subject.name}
            program={program}
            dag={dag}
            invocation={invocation}
            time={time}
            opensAt={sendingBlockOf(page)}
            cause={<NodeCause page={page} />}
          />
          <TimeCard run={record} time={time} isPlayable={!hasPython(program.functions)} />
        </div>
      </main>
    </SubjectScreen>
  );
}

const absenceOf = ({ deleted }: InvocationStatus) => (deleted === true ? 'deleted' : undefined);

interface RunScreenProps {
  readonly invocation: InvocationId;
  /** The name in the address. */
  readonly name: string | undefined;
}

export function RunScreen({ invocation, name }: RunScreenProps) {
  const query = useAddressQuery();
  const { page, problem } = useRunPage(invocation);
  const drawn = useDrawnTextOf(
    page?.program.dag,
    useRun(({ records }) => records),
  );
  if (page === undefined) {
    return (
      problem && (
        <Page title={problem.title} section="Runs">
          <RetryNotice problem={problem} />
        </Page>
      )
    );
  }
  return (
    <>
      {name !== undefined && name !== subjectOf(page.record).name && (
        <Redirect replace to={listedRunAddress(page.record, query)} />
      )}
      <DrawnTextContext value={drawn}>
        <LoadedRun page={page} />
      </DrawnTextContext>
    </>
  );
}
