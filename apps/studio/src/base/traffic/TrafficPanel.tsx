/** Send traffic as a panel beside a DAG's figures, with the inputs behind a button. */
import type { Draft } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { countText } from '../text/format-amount.ts';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { PlanInputs, PlanSelects } from './PlanFields.tsx';
import { sendTraffic } from './send-traffic.ts';
import { inputCount, inputErrors } from './traffic-plan.ts';
import { useTraffic } from './traffic-store.ts';
import { progressText } from './traffic-text.ts';
import { usePlan } from './use-plan.ts';
import styles from './Traffic.module.css';

interface TrafficPanelProps {
  readonly dag: DagName;
  /** The checked draft of the open DAG, which the calls then bring. */
  readonly draft: Draft | undefined;
  /** Only the button, for a panel that is about something else. */
  readonly isBare?: boolean;
  readonly isPrimary?: boolean;
}

export function TrafficPanel({ dag, draft, isBare = false, isPrimary = true }: TrafficPanelProps) {
  const backend = useBackend();
  const { plan, problem, change } = usePlan(dag, draft !== undefined);
  const [isEditing, setEditing] = useState(false);
  const traffic = useTraffic();
  const sending = traffic?.dag === dag && traffic.status === 'sending' ? traffic : undefined;
  if (plan === undefined) return <p className={styles['start']}>{problem?.detail}</p>;
  const start = () => {
    if (inputErrors(plan).size > 0) setEditing(true);
    else void sendTraffic(backend, dag, plan, draft);
  };
  const target = `Calls the ${draft === undefined ? 'published DAG' : 'draft'}`;
  return (
    <section className={styles['panel']} aria-label="Send traffic">
      <div className={styles['start']}>
        {!isBare && <h2>Traffic</h2>}
        <Button variant={isPrimary ? 'primary' : 'outline'} onPress={sending?.stop ?? start}>
          {sending ? 'Stop' : isBare ? 'Send traffic' : 'Start'}
        </Button>
        {sending ? progressText(sending) : target} · writes real keys
      </div>
      {!isBare && (
        <div className={styles['choices']}>
          <PlanSelects plan={plan} onChange={change} isLabelHidden />
          {plan.fields.length > 0 && (
            <Button onPress={() => setEditing(true)}>
              {countText(inputCount(plan), 'input')}…
            </Button>
          )}
        </div>
      )}
      <Dialog
        title="Send traffic"
        isOpen={isEditing}
        onClose={() => setEditing(false)}
        actions={<Button onPress={() => setEditing(false)}>Done</Button>}
      >
        <PlanInputs plan={plan} errors={inputErrors(plan)} onChange={change} />
      </Dialog>
    </section>
  );
}
