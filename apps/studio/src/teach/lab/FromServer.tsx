/** Opens what `/lab?dag=`, `/lab?function=` or `/lab?run=` names, or says why that is not possible. */
import { useEffect, useState } from 'react';
import { Link } from 'wouter';
import { runsAddress, subjectAddress } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { Button } from '../../base/ui/Button.tsx';
import { openExperiment } from './lab-store.ts';
import { AskForInputs } from './AskForInputs.tsx';
import { MissingInputs } from './open/dag-experiment.ts';
import { loadAddressed, subjectIn } from './open/load-addressed.ts';
import { messageOf } from './open/sources.ts';
import styles from '../../base/ui/Message.module.css';

export function FromServer() {
  const backend = useBackend();
  const { dag, function: alone, run, t, key, find, refused, with: other } = useAddressQuery();
  const subject = subjectIn({ dag, function: alone });
  const [problem, setProblem] = useState<string | MissingInputs>();
  useEffect(() => {
    if (problem !== undefined) return undefined;
    const left = new AbortController();
    const open = async () => {
      const { experiment, origin } = await loadAddressed(
        backend,
        { dag, function: alone, run, t, key, find, refused, with: other },
        left.signal,
      );
      if (!left.signal.aborted) openExperiment(experiment, { isTrusted: true, origin });
    };
    open().catch((error: unknown) => {
      if (!left.signal.aborted)
        setProblem(error instanceof MissingInputs ? error : messageOf(error));
    });
    return () => left.abort();
  }, [backend, dag, alone, run, t, key, find, refused, other, problem]);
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
