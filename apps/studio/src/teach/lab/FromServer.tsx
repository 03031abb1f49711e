/** Opens what `/lab?dag=`, `/lab?function=` or `/lab?run=` names, or says why that is not possible. */
import { getInvocation } from '@stormglass/client';
import { useEffect, useState } from 'react';
import { Link } from 'wouter';
import {
  listedRunAddress,
  runsAddress,
  type Subject,
  subjectAddress,
} from '../../base/address/addresses.ts';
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

const subjectIn = ({ dag = '', function: alone }: AddressQuery): Subject =>
  alone === undefined ? { kind: 'dag', name: dag } : { kind: 'function', name: alone };

async function load(
  backend: Backend,
  { run, t, key, find, with: other, ...named }: AddressQuery,
  signal: AbortSignal,
): Promise<Pick<OpenLab, 'experiment' | 'origin'>> {
  // Code from a link may have altered its worker, and must neither choose keys nor see their values.
  simulator.close();
  simulator.prepare();
  const sources = sourcesOf(backend, signal);
  if (run === undefined) {
    const subject = subjectIn(named);
    const withData = await withServerData(sources, await dagExperiment(backend, subject));
    const experiment = await withServerReplicas(sources, withData);
    const view = { mode: (['races', 'concurrent'] as const).find((mode) => mode === find) };
    return { experiment: { ...experiment, view }, origin: { editHref: subjectAddress(subject) } };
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
  const { dag, function: alone, run, t, key, find, with: other } = useAddressQuery();
  const subject = subjectIn({ dag, function: alone });
  const [problem, setProblem] = useState<string | MissingInputs>();
  useEffect(() => {
    if (problem !== undefined) return undefined;
    const left = new AbortController();
    const open = async () => {
      const { experiment, origin } = await load(
        backend,
        { dag, function: alone, run, t, key, find, with: other },
        left.signal,
      );
      if (!left.signal.aborted) openExperiment(experiment, { isTrusted: true, origin });
    };
    open().catch((error: unknown) => {
      if (!left.signal.aborted)
        setProblem(error instanceof MissingInputs ? error : messageOf(error));
    });
    return () => left.abort();
  }, [backend, dag, alone, run, t, key, find, other, problem]);
  if (problem === undefined) {
    return (
      <main className={styles['message']}>
        <p role="status" className={styles['text']}>
          {run === undefined
            ? `Fetching the keys that ${subject.name} touches…`
            : 'Replaying the run…'}
        </p>
      </main>
    );
  }
  if (problem instanceof MissingInputs)
    return (
      <AskForInputs subject={subject} missing={problem} onGiven={() => setProblem(undefined)} />
    );
  return (
    <main className={styles['message']}>
      <h2 className={styles['title']}>The Lab cannot open {dag ?? alone ?? 'this run'}</h2>
      <p role="alert" className={styles['text']}>
        {problem}
      </p>
      <span className={styles['actions']}>
        <Link
          href={run === undefined ? subjectAddress(subject) : runsAddress({})}
          className={styles['link'] ?? ''}
        >
          {run === undefined ? 'Back to Edit' : 'All runs'}
        </Link>
        <Button onPress={() => setProblem(undefined)}>Retry</Button>
      </span>
    </main>
  );
}
