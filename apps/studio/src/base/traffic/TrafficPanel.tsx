/** Send traffic as a panel beside a DAG's figures, with the inputs behind a button. */
import type { DagName } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { useMayChange } from '../backend/use-rights.ts';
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

function StartOrStop({ dag, onStart }: { readonly dag: DagName; readonly onStart: () => void }) {
  const traffic = useTraffic();
  const sending = traffic?.dag === dag && traffic.status === 'sending' ? traffic : undefined;
  return (
    <div className={styles['start']}>
      <Button variant="primary" onPress={sending?.stop ?? onStart}>
        {sending ? 'Stop' : 'Start'}
      </Button>
      {sending ? progressText(sending) : 'Calls the published DAG'} · writes real keys
    </div>
  );
}

export function TrafficPanel({ dag }: { readonly dag: DagName }) {
  const backend = useBackend();
  const { plan, problem, change } = usePlan(dag);
  const [isEditing, setEditing] = useState(false);
  if (!useMayChange()) return null;
  return (
    <section className={styles['panel']} aria-label="Send traffic">
      <h2>Send traffic</h2>
      {problem?.detail}
      {plan !== undefined && (
        <>
          {/* First, because a projector shows only the top of the panel. */}
          <StartOrStop
            dag={dag}
            onStart={() => {
              if (inputErrors(plan).size > 0) setEditing(true);
              else void sendTraffic(backend, dag, plan);
            }}
          />
          <div className={styles['rows']}>
            <PlanSelects plan={plan} onChange={change} />
            {plan.fields.length > 0 && (
              <div>
                <span aria-hidden>Inputs</span>
                <Button onPress={() => setEditing(true)}>
                  {countText(inputCount(plan), 'input')}…
                </Button>
              </div>
            )}
          </div>
          <Dialog
            title="Send traffic"
            isOpen={isEditing}
            onClose={() => setEditing(false)}
            actions={<Button onPress={() => setEditing(false)}>Done</Button>}
          >
            <PlanInputs plan={plan} errors={inputErrors(plan)} onChange={change} />
          </Dialog>
        </>
      )}
    </section>
  );
}
