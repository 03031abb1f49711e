/** Asks before any code from a link or a file runs. */
import type { Experiment } from '@stormglass/contract/lab';
import { useState } from 'react';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { trustExperiment } from './lab-store.ts';
import { Sources } from './setup/Sources.tsx';
import styles from '../../base/ui/Message.module.css';

export function Consent({ experiment }: { readonly experiment: Experiment }) {
  const { functions, rule } = experiment;
  const [isReading, setReading] = useState(false);
  const close = () => setReading(false);
  return (
    <main className={styles['message']} aria-label={experiment.dag.name}>
      <h2 className={styles['title']}>This Lab brings somebody else’s code.</h2>
      <p className={styles['text']}>It runs in a closed frame, without network.</p>
      <div className={styles['actions']}>
        <Button variant="primary" autoFocus onPress={trustExperiment}>
          Start
        </Button>
        <Button onPress={() => setReading(true)}>Read the code</Button>
      </div>
      <Dialog
        title="The code of this Lab"
        isWide
        isOpen={isReading}
        onClose={close}
        actions={<Button onPress={close}>Close</Button>}
      >
        <Sources
          modules={
            rule === undefined
              ? functions
              : [...functions, { name: 'the rule', source: rule.source }]
          }
        />
      </Dialog>
    </main>
  );
}
