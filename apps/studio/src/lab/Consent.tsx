/** Asks before any code from a link or a file runs. */
import type { Experiment } from '@stormglass/contract/lab';
import { Button } from '../ui/Button.tsx';
import { trustExperiment } from './lab-store.ts';
import styles from '../ui/Message.module.css';

export function Consent({ experiment }: { readonly experiment: Experiment }) {
  return (
    <main className={styles['message']} aria-label={experiment.dag.name}>
      <h2 className={styles['title']}>This Lab brings somebody else’s code.</h2>
      <p className={styles['text']}>It runs in a closed frame, without network.</p>
      <div className={styles['actions']}>
        <Button variant="primary" autoFocus onPress={trustExperiment}>
          Start
        </Button>
      </div>
    </main>
  );
}
