/** Starts traffic with one press, as it was sent last. The bar shows its progress, and stops it. */
import type { Draft } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { useDraftConsent } from './draft-consent.ts';
import { PlanInputs } from './PlanFields.tsx';
import { sendTraffic } from './send-traffic.ts';
import { inputErrors } from './traffic-plan.ts';
import { useTraffic } from './traffic-store.ts';
import { usePlan } from './use-plan.ts';
import styles from './Traffic.module.css';

interface StartTrafficProps {
  readonly dag: DagName;
  /** The checked draft of the open DAG, which the calls then bring. */
  readonly draft: Draft | undefined;
  readonly isPrimary?: boolean;
}

export function StartTraffic({ dag, draft, isPrimary = true }: StartTrafficProps) {
  const backend = useBackend();
  const { plan, problem, change } = usePlan(dag, draft !== undefined);
  const [isEditing, setEditing] = useState(false);
  const traffic = useTraffic();
  const consent = useDraftConsent();
  if (plan === undefined) return <p className={styles['start']}>{problem?.detail}</p>;
  const start = async () => {
    if (inputErrors(plan).size > 0) setEditing(true);
    else if (draft === undefined || (await consent())) void sendTraffic(backend, dag, plan, draft);
  };
  return (
    <div className={styles['start']}>
      <Button
        variant={isPrimary ? 'primary' : 'outline'}
        isPending={traffic?.dag === dag && traffic.status === 'sending'}
        data-testid="start-traffic"
        onPress={() => start()}
      >
        Send traffic
      </Button>
      Calls the {draft === undefined ? 'published DAG' : 'draft'}, and writes real keys. Its
      requests are sent.
      <Dialog
        title="Send traffic"
        isOpen={isEditing}
        onClose={() => setEditing(false)}
        actions={<Button onPress={() => setEditing(false)}>Done</Button>}
      >
        <PlanInputs plan={plan} errors={inputErrors(plan)} onChange={change} />
      </Dialog>
    </div>
  );
}
