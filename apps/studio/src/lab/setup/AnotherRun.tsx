/** The dialog that adds a run of one of the experiment's DAGs or functions, and starts it. */
import { type Experiment, formatMove, type PlayResult } from '@stormglass/contract/lab';
import { useState } from 'react';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { Select } from '../../ui/Select.tsx';
import { applyChange } from './apply-change.ts';
import { inputFormOf, Inputs, type Texts } from './Inputs.tsx';
import { dagOfRun } from './run-dag.ts';
import styles from './Setup.module.css';

/** The DAGs and functions, each with the inputs that the experiment already uses for it. */
function targetsOf({ dag, dags, functions, runs, arguments: inputs }: Experiment) {
  return [
    ...[dag, ...dags.filter(({ name }) => name !== dag.name)].map(({ name }) => ({
      id: `DAG ${name}`,
      target: { dag: name },
      inputs: name === dag.name ? inputs : (runs.find((run) => run.dag === name)?.arguments ?? {}),
    })),
    ...functions.map(({ name }) => ({
      id: `Function ${name}`,
      target: { function: name },
      inputs: runs.find((run) => run.function === name)?.arguments ?? {
        [name]: inputs[dag.nodes.find((node) => node.function === name)?.id ?? ''] ?? {},
      },
    })),
  ];
}

function unusedName({ runs }: Experiment): string {
  const names = new Set(runs.map(({ name }) => name));
  let number = runs.length + 2;
  while (names.has(`run${number}`)) number += 1;
  return `run${number}`;
}

const DEFAULT_WORKERS = 'Default workers';

interface AnotherRunProps {
  readonly experiment: Experiment;
  readonly signatures: PlayResult['signatures'];
  readonly onTake: (line: string) => void;
  readonly onClose: () => void;
}

export function AnotherRun({ experiment, signatures, onTake, onClose }: AnotherRunProps) {
  const targets = targetsOf(experiment);
  const [chosen, setChosen] = useState(targets[0]?.id ?? '');
  const [worker, setWorker] = useState(DEFAULT_WORKERS);
  const [edits, setEdits] = useState<Texts>();
  const { target, inputs = {} } = targets.find(({ id }) => id === chosen) ?? {};
  const dag = dagOfRun(experiment, target);
  const form = inputFormOf(dag, signatures, inputs, edits);
  async function start() {
    const name = unusedName(experiment);
    const placement =
      worker === DEFAULT_WORKERS
        ? undefined
        : Object.fromEntries(dag.nodes.map(({ id }) => [id, worker]));
    const run = { name, ...target, arguments: form.arguments, placement };
    const refusal =
      form.error ?? (await applyChange(experiment, { runs: [...experiment.runs, run] }));
    if (refusal === undefined) onTake(formatMove({ kind: 'start', run: name }));
    return refusal;
  }
  return (
    <ActionDialog title="Another run starts" action="Start" perform={start} onClose={onClose}>
      <div className={styles['fields']}>
        <Select
          label="Run"
          choices={targets.map(({ id }) => ({ id, label: id }))}
          value={chosen}
          onChange={setChosen}
        />
        <Select
          label="On"
          choices={[DEFAULT_WORKERS, ...experiment.workers].map((id) => ({ id, label: id }))}
          value={worker}
          onChange={setWorker}
        />
      </div>
      <Inputs form={form} onChange={setEdits} />
    </ActionDialog>
  );
}
