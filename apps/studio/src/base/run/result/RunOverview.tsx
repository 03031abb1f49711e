/**
 * The inspector's content while nothing is selected: the shown run's result, and the runs of this DAG.
 */
import type { DagName } from '@stormglass/core';
import type { ReactNode } from 'react';
import { InvocationsPanel } from './InvocationsPanel.tsx';
import { ResultPanel } from './ResultPanel.tsx';
import { useRun } from '../../backend/run-store.ts';
import { Link } from 'wouter';
import { listedRunAddress, runLabAddress, runsAddress } from '../../address/addresses.ts';
import { RunFacts } from './RunFacts.tsx';
import styles from './RunOverview.module.css';

interface RunOverviewProps {
  readonly dag: DagName | undefined;
  /** Stands below the result. */
  readonly action: ReactNode;
}

export function RunOverview({ dag, action }: RunOverviewProps) {
  const invocation = useRun((run) => run.invocation);
  return (
    <div className={styles['overview']}>
      {invocation !== undefined && (
        <>
          <h2 className={styles['heading']}>
            <span>Result</span>{' '}
            {dag !== undefined && (
              <Link href={listedRunAddress({ dag, invocation }, { t: 0 })}>
                Step through this run
              </Link>
            )}{' '}
            <Link href={runLabAddress(invocation)}>Replay in the Lab</Link>
          </h2>
          <ResultPanel />
          <div className={styles['action']}>{action}</div>
          <RunFacts />
        </>
      )}
      <h2 className={styles['heading']}>
        <span>{dag === undefined ? 'Other runs' : 'Runs'}</span>{' '}
        <Link href={runsAddress({ dag })}>Search all</Link>
      </h2>
      {dag === undefined ? <div /> : <InvocationsPanel dag={dag} />}
    </div>
  );
}
