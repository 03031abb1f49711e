/** The dialog that adds a run of a DAG or function of the experiment, or of its space. */
import { dagOfRun, type Experiment, formatMove, unusedRunName } from '@stormglass/contract/lab';
import { useEffect, useState } from 'react';
import { ActionDialog } from '../../../base/ui/ActionDialog.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import { messageOf } from '../open/sources.ts';
import { useSpace } from '../open/use-space.ts';
import { applyChange } from './apply-change.ts';
import { inputFormOf, Inputs, type Texts } from './Inputs.tsx';
import { ANY_WORKER, workerChoices } from './PlacementFields.tsx';
import { type PreparedRun, prepareRun, type RunOffer, runOffers } from './run-offers.ts';
import styles from './Setup.module.css';

interface Offered {
  readonly offers: readonly RunOffer[];
  readonly offer?: RunOffer | undefined;
  readonly prepared?: PreparedRun | undefined;
  readonly problem?: string | undefined;
}

/** The offers, and the chosen one with its code and inputs. The first is chosen at the start. */
function useOffers(experiment: Experiment) {
  const space = useSpace();
  const [offered, setOffered] = useState<Offered>({ offers: [] });
  const { offer } = offered;
  useEffect(() => {
    runOffers(experiment, space).then(
      (offers) => setOffered({ offers, offer: offers[0] }),
      async (error: unknown) => {
        const offers = await runOffers(experiment, undefined);
        setOffered({
          offers,
          offer: offers[0],
          problem: `The space could not be listed: ${messageOf(error)}`,
        });
      },
    );
  }, [experiment, space]);
  useEffect(() => {
    if (offer === undefined) return;
    const show = (outcome: Partial<Offered>) =>
      setOffered((now) => (now.offer === offer ? { ...now, ...outcome } : now));
    prepareRun(experiment, offer, space).then(
      (prepared) => show({ prepared }),
      (error: unknown) => show({ problem: messageOf(error) }),
    );
  }, [experiment, space, offer]);
  const choose = (id: string) =>
    setOffered(({ offers }) => ({
      offers,
      offer: offers.find((candidate) => candidate.id === id),
    }));
  return { ...offered, choose, space };
}

interface AnotherRunProps {
  readonly experiment: Experiment;
  /** Takes the step that starts the run. */
  readonly onTake: (line: string) => void;
  readonly onClose: () => void;
}

export function AnotherRun({ experiment: current, onTake, onClose }: AnotherRunProps) {
  // Adding the run changes the experiment just before the dialog closes.
  const [experiment] = useState(current);
  const { offers, offer, prepared, problem, choose, space } = useOffers(experiment);
  const [worker, setWorker] = useState(ANY_WORKER);
  const [edits, setEdits] = useState<Texts>();
  const dag = dagOfRun(prepared?.experiment ?? experiment, offer?.target);
  const form =
    prepared &&
    inputFormOf(dag, prepared.signatures, prepared.inputs, edits, prepared.experiment.dags);
  async function add() {
    if (prepared === undefined || form === undefined) return 'Its code is not loaded.';
    const name = unusedRunName(experiment);
    const placement =
      worker === ANY_WORKER
        ? undefined
        : Object.fromEntries(dag.nodes.map(({ id }) => [id, worker]));
    const runs = [
      ...experiment.runs,
      { name, ...offer?.target, arguments: form.arguments, placement },
    ];
    const { dags, functions } = prepared.experiment;
    const refusal = form.error ?? (await applyChange(experiment, { dags, functions, runs }, space));
    if (refusal === undefined) onTake(formatMove({ kind: 'start', run: name }));
    return refusal;
  }
  return (
    <ActionDialog title="Another run starts" action="Start" perform={add} onClose={onClose}>
      <div className={styles['fields']}>
        <Select
          label="Run"
          choices={offers}
          value={offer?.id ?? ''}
          onChange={(id) => {
            if (id !== offer?.id) choose(id);
            setEdits(undefined);
          }}
        />
        <Select
          label="On"
          choices={workerChoices(experiment.workers)}
          value={worker}
          onChange={setWorker}
        />
      </div>
      {problem !== undefined && <Notice tone="warning">{problem}</Notice>}
      {form ? (
        <Inputs form={form} onChange={setEdits} />
      ) : (
        problem === undefined && <p role="status">Loading…</p>
      )}
    </ActionDialog>
  );
}
