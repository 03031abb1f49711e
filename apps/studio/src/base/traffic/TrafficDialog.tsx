/** The dialog of Send traffic. Loaded lazily. */
import { listDags } from '@stormglass/client';
import type { Draft } from '@stormglass/contract';
import { type DagName, functionsCalledBy } from '@stormglass/core';
import { type ReactNode, useState } from 'react';
import { type Backend, useBackend } from '../backend/backend.ts';
import { useRequest } from '../backend/queries.ts';
import { functionStoreOf } from '../document/function-store.ts';
import { hasChanges, readStored } from '../document/stored-document.ts';
import { currentDocument } from '../document/undo-history.ts';
import { Button } from '../ui/Button.tsx';
import { DialogWindow } from '../ui/DialogWindow.tsx';
import { Notice } from '../ui/Notice.tsx';
import { Select } from '../ui/Select.tsx';
import { useDraftConsent } from './draft-consent.ts';
import { PlanInputs, PlanSelects } from './PlanFields.tsx';
import { sendTraffic } from './send-traffic.ts';
import { inputErrors } from './traffic-plan.ts';
import { trafficStoreOf } from './traffic-store.ts';
import { usePlan } from './use-plan.ts';
import styles from './Traffic.module.css';

export interface TrafficTarget {
  /** Without it the dialog asks for one. */
  readonly dag?: DagName | undefined;
  /** Present if the open DAG has a draft. Resolves to `undefined` if that is refused. */
  readonly checkDraft?: (() => Promise<{ draft?: Draft } | undefined>) | undefined;
  readonly onStart?: ((dag: DagName) => void) | undefined;
}

export interface TrafficDialogProps extends TrafficTarget {
  readonly onClose: () => void;
}

const TARGETS = [
  { id: 'draft', label: 'The draft' },
  { id: 'published', label: 'What is published' },
] as const;

export function TrafficDialog(props: TrafficDialogProps) {
  return props.dag === undefined ? <ForAnyDag {...props} /> : <PlanDialog {...props} />;
}

function ForAnyDag(props: TrafficDialogProps) {
  const backend = useBackend();
  const { value: dags, problem } = useRequest(['traffic', 'dags'], () => listDags(backend));
  const [chosen, setChosen] = useState(() => trafficStoreOf(backend).getState()?.dag);
  const choices = (dags ?? []).map(({ name }) => ({ id: name, label: name }));
  const dag = (choices.find(({ id }) => id === chosen) ?? choices[0])?.id;
  return (
    <PlanDialog {...props} dag={dag}>
      {dag !== undefined && (
        <Select label="DAG" choices={choices} value={dag} onChange={setChosen} />
      )}
      {dags?.length === 0 && (
        <Notice tone="info">There is no DAG yet. Open an example on the start page.</Notice>
      )}
      {problem !== undefined && <Notice tone="danger">{problem.detail}</Notice>}
    </PlanDialog>
  );
}

function differsFromPublished(backend: Backend, dag: DagName): boolean {
  const stored = readStored(dag);
  if (stored === undefined) return false;
  const { drafts } = functionStoreOf(backend).getState();
  const called = functionsCalledBy(currentDocument(stored.history));
  return hasChanges(stored) || called.some((name) => drafts.has(name));
}

function PlanDialog(props: TrafficDialogProps & { readonly children?: ReactNode }) {
  const { dag, checkDraft, onStart, onClose, children } = props;
  const backend = useBackend();
  const [target, setTarget] = useState<'draft' | 'published'>('draft');
  const isOfDraft = checkDraft !== undefined && target === 'draft';
  const { plan, problem, change } = usePlan(dag, isOfDraft);
  const [isChecked, setChecked] = useState(false);
  const consent = useDraftConsent();

  async function start() {
    if (dag === undefined || plan === undefined) return;
    setChecked(true);
    if (inputErrors(plan).size > 0) return;
    const checked = isOfDraft ? await checkDraft() : {};
    // The screen behind the dialog says why a draft is refused.
    onClose();
    if (checked === undefined || (checked.draft !== undefined && !(await consent()))) return;
    void sendTraffic(backend, dag, plan, checked.draft);
    onStart?.(dag);
  }

  return (
    <DialogWindow
      title="Send traffic"
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>Close</Button>
          <Button variant="primary" isDisabled={plan === undefined} onPress={() => start()}>
            Start
          </Button>
        </>
      }
    >
      <div className={styles['form']}>
        <p>
          Calls the {isOfDraft ? 'draft' : 'published DAG'} at its own level, and{' '}
          <strong>writes real keys</strong>. Its requests are sent. Each caller waits for its
          answer, and keeps its own session.
        </p>
        {children}
        {plan !== undefined &&
          dag !== undefined &&
          checkDraft === undefined &&
          differsFromPublished(backend, dag) && (
            <Notice tone="warning" data-testid="traffic-without-draft">
              Your draft differs from what is published, and gets none of this traffic.
            </Notice>
          )}
        {plan !== undefined && (
          <>
            <div className={styles['selects']}>
              <PlanSelects plan={plan} onChange={change} />
              {checkDraft && (
                <Select label="To" choices={TARGETS} value={target} onChange={setTarget} />
              )}
            </div>
            <PlanInputs
              plan={plan}
              errors={isChecked ? inputErrors(plan) : new Map()}
              onChange={change}
            />
          </>
        )}
        {problem !== undefined && (
          <Notice tone="danger">
            {problem.type === 'dag-not-found' ? 'Publish the DAG first.' : problem.detail}
          </Notice>
        )}
      </div>
    </DialogWindow>
  );
}
