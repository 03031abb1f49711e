/** The dialog that shows and changes an experiment's code, inputs and data. Nothing reaches a server. */
import { type Experiment, MAIN_RUN, type PlayResult } from '@stormglass/contract/lab';
import { useState } from 'react';
import { typedText } from '../../run/form/invocation-form.ts';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { Button } from '../../ui/Button.tsx';
import { Field } from '../../ui/Field.tsx';
import { Tabs } from '../../ui/Tabs.tsx';
import { applyChange } from './apply-change.ts';
import { DataFields, editedData } from './DataFields.tsx';
import { inputFormOf, Inputs, type Texts } from './Inputs.tsx';
import { dagOfRun } from './run-dag.ts';
import { Sources } from './Sources.tsx';
import { typedValue } from './typed-value.ts';
import styles from './Setup.module.css';

interface SetupDialogProps {
  readonly experiment: Experiment;
  readonly signatures: PlayResult['signatures'] | undefined;
  readonly onClose: () => void;
}

export function SetupDialog({ experiment, signatures, onClose }: SetupDialogProps) {
  const [tab, setTab] = useState('code');
  const [functions, setFunctions] = useState(experiment.functions);
  const [runs, setRuns] = useState(experiment.runs);
  const [inputEdits, setInputEdits] = useState<ReadonlyMap<string, Texts>>(new Map());
  const [dataEdits, setDataEdits] = useState<Texts>(new Map());
  const [answers, setAnswers] = useState<Texts>(
    () =>
      new Map(
        Object.entries(experiment.answers ?? {}).map(([name, value]) => [name, typedText(value)]),
      ),
  );
  const main = { name: MAIN_RUN, arguments: experiment.arguments };
  const formOf = (run: Experiment['runs'][number]) =>
    inputFormOf(dagOfRun(experiment, run), signatures, run.arguments, inputEdits.get(run.name));

  async function apply() {
    const [error] = [
      ...[main, ...runs].flatMap((run) => formOf(run).error ?? []),
      ...[...dataEdits, ...answers].flatMap(([name, text]) => {
        const typed = typedValue(text);
        return typed.error === undefined ? [] : `${name}: ${typed.error}`;
      }),
    ];
    return (
      error ??
      applyChange(experiment, {
        functions,
        arguments: formOf(main).arguments,
        runs: runs.map((run) => ({ ...run, arguments: formOf(run).arguments })),
        data: editedData(experiment.data, dataEdits),
        answers: Object.fromEntries(
          [...answers]
            .filter(([, text]) => text.trim() !== '')
            .map(([name, text]) => [name, typedValue(text).value]),
        ),
      })
    );
  }

  const code = (
    <Sources
      modules={functions}
      onChange={(index, source) =>
        setFunctions(functions.map((one, at) => (at === index ? { ...one, source } : one)))
      }
    />
  );
  const inputs = (
    <>
      {[main, ...runs].map((run) => (
        <section key={run.name} aria-label={`Run ${run.name}`}>
          <header>
            <h3>Run {run.name}</h3>
            {run !== main && (
              <Button size="small" onPress={() => setRuns(runs.filter((other) => other !== run))}>
                Remove {run.name}
              </Button>
            )}
          </header>
          <Inputs
            form={formOf(run)}
            onChange={(texts) => setInputEdits(new Map(inputEdits).set(run.name, texts))}
          />
        </section>
      ))}
      {[...answers].map(([name, text]) => (
        <Field
          key={name}
          label={`Answer of ${name}`}
          isMono
          value={text}
          onChange={(changed) => setAnswers(new Map(answers).set(name, changed))}
        />
      ))}
    </>
  );
  const data = <DataFields data={experiment.data} edits={dataEdits} onChange={setDataEdits} />;
  return (
    <ActionDialog
      title="Code, inputs and data"
      action="Apply"
      isWide
      perform={apply}
      onClose={onClose}
    >
      <p>Changes stay in this Lab. The same steps are played again with them.</p>
      <div className={styles['tabs']}>
        <Tabs
          label="Parts of the experiment"
          selected={tab}
          onSelect={setTab}
          items={[
            { id: 'code', title: 'Code', content: code },
            { id: 'inputs', title: 'Inputs', content: inputs },
            { id: 'data', title: 'Data', badge: experiment.data.length, content: data },
          ]}
        />
      </div>
    </ActionDialog>
  );
}
