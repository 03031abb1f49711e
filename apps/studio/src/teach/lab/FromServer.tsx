/** Opens the DAG of `/lab?dag=` or the recorded run of `/lab?run=`, or says why that is not possible. */
import { getInvocation } from '@stormglass/client';
import { useEffect, useState } from 'react';
import { Link } from 'wouter';
import { dagAddress, listedRunAddress, runsAddress } from '../../base/address/addresses.ts';
import { type AddressQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { simulator } from '../../base/backend/simulator/simulator.ts';
import { Button } from '../../base/ui/Button.tsx';
import { openExperiment, type OpenLab } from './lab-store.ts';
import { AskForInputs } from './AskForInputs.tsx';
import { dagExperiment, MissingInputs } from './open/dag-experiment.ts';
import { replayPair } from './open/replay-pair.ts';
import { replayRun } from './open/replay-run.ts';
import { answerOf, messageOf, sourcesOf } from './open/sources.ts';
import { withServerData, withServerReplicas } from './open/with-server-data.ts';
import styles from '../../base/ui/Message.module.css';

async function load(
  backend: Backend,
  { dag = '', run, t, key, find, with: other }: AddressQuery,
  signal: AbortSignal,
): Promise<Pick<OpenLab, 'experiment' | 'origin'>> {
  // Code from a link may have altered its worker, and must neither choose keys nor see their values.
  simulator.close();
  simulator.prepare();
  const sources = sourcesOf(backend, signal);
  if (run === undefined) {
    const withData = await withServerData(sources, await dagExperiment(backend, dag));
    const experiment = await withServerReplicas(sources, withData);
    const view = { mode: (['races', 'concurrent'] as const).find((mode) => mode === find) };
    return { experiment: { ...experiment, view }, origin: { editHref: dagAddress(dag) } };
  }
  const status = await answerOf(getInvocation(backend, run));
  const { experiment, report } = await (other === undefined || key === undefined
    ? replayRun(sources, status, t === undefined ? undefined : Number(t))
    : replayPair(sources, run, other, key));
  return {
    experiment: { ...experiment, view: { ...experiment.view, key: experiment.view.key ?? key } },
    origin: {
      editHref: listedRunAddress(status),
      stepHref: listedRunAddress(status, { t: t ?? 'live', key }),
      report,
    },
  };
}

export function FromServer() {
  const backend = useBackend();
  const { dag, run, t, key, find, with: other } = useAddressQuery();
  const [problem, setProblem] = useState<string | MissingInputs>();
  useEffect(() => {
    if (problem !== undefined) return undefined;
    const left = new AbortController();
    const open = async () => {
      const { experiment, origin } = await load(
        backend,
        { dag, run, t, key, find, with: other },
        left.signal,
      );
      if (!left.signal.aborted) openExperiment(experiment, { isTrusted: true, origin });
    };
    open().catch((error: unknown) => {
      if (!left.signal.aborted)
        setProblem(error instanceof MissingInputs ? error : messageOf(error));
    });
    return () => left.abort();
  }, [backend, dag, run, t, key, find, other, problem]);
  if (problem === undefined) {
    return (
      <main className={styles['message']}>
        <p role="status" className={styles['text']}>
          {run === undefined ? `Fetching the keys that ${dag} touches…` : 'Replaying the run…'}
        </p>
      </main>
    );
  }
  if (problem instanceof MissingInputs)
    return <AskForInputs dag={dag ?? ''} missing={problem} onGiven={() => setProblem(undefined)} />;
  return (
    <main className={styles['message']}>
      <h2 className={styles['title']}>The Lab cannot open {dag ?? 'this run'}</h2>
      <p role="alert" className={styles['text']}>
        {problem}
      </p>
      <span className={styles['actions']}>
        <Link
          href={dag === undefined ? runsAddress({}) : dagAddress(dag)}
          className={styles['link'] ?? ''}
        >
          {dag === undefined ? 'All runs' : 'Back to Edit'}
        </Link>
        <Button onPress={() => setProblem(undefined)}>Retry</Button>
      </span>
    </main>
  );
}
