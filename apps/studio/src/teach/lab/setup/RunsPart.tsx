/** The form for the runs of an experiment: inputs, placement, level, session and name. */
import {
  allRuns,
  dagOfRun,
  type LabRun,
  MAIN_RUN,
  type PlayResult,
  targetTitle,
} from '@stormglass/contract/lab';
import { typedText } from '../../../base/run/form/invocation-form.ts';
import { isConsistencyLevel, levels } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import { inputFormOf, Inputs, type Texts } from './Inputs.tsx';
import { PlacementFields } from './PlacementFields.tsx';
import { renameRuns } from './renames.ts';
import { requireValue } from './typed-value.ts';
import { type PartProps, usePart } from './use-part.ts';
import styles from './Setup.module.css';

/** Neither a level nor a run can have this name. */
const UNSET = 'not set';
const levelChoices = levels.map(({ level, words }) => ({ id: level, label: words }));

interface RunFieldsProps {
  readonly run: LabRun;
  readonly earlier: readonly LabRun[];
  readonly onChange: (change: Partial<LabRun>) => void;
}

function AddedRunFields({ run, earlier, onChange }: RunFieldsProps) {
  return (
    <>
      <Select
        label="Level"
        choices={[{ id: UNSET, label: 'As the main run' }, ...levelChoices]}
        value={run.level ?? UNSET}
        onChange={(level) => onChange({ level: isConsistencyLevel(level) ? level : undefined })}
      />
      <Select
        label="Session"
        choices={[
          { id: UNSET, label: 'Its own' },
          ...earlier.map(({ name }) => ({ id: name, label: `Continues ${name}` })),
        ]}
        value={run.continues ?? UNSET}
        onChange={(name) => onChange({ continues: name === UNSET ? undefined : name })}
      />
    </>
  );
}

interface RunsPartProps extends PartProps {
  readonly signatures: PlayResult['signatures'] | undefined;
}

export function RunsPart({ experiment, signatures, onChange }: RunsPartProps) {
  const formOf = (run: LabRun & { readonly texts?: Texts }) =>
    inputFormOf(dagOfRun(experiment, run), signatures, run.arguments, run.texts, experiment.dags);
  const [{ runs, names, level, store, answers }, edit] = usePart(
    () => ({
      runs: allRuns(experiment).map((run) => ({ ...run, texts: formOf(run).texts })),
      names: new Map<string, string>(),
      level: experiment.level,
      store: experiment.store ?? '',
      answers: new Map(
        Object.entries(experiment.answers ?? {}).map(([name, value]) => [name, typedText(value)]),
      ),
    }),
    (form) => {
      const [main, ...others] = form.runs.map(({ texts, ...run }) => {
        const { error, arguments: inputs } = formOf({ ...run, texts });
        if (error !== undefined) throw new Error(error);
        return { ...run, arguments: inputs };
      });
      const given = [...form.answers].filter(([, text]) => text.trim() !== '');
      return {
        arguments: main?.arguments ?? {},
        placement: main?.placement ?? {},
        level: form.level,
        ...renameRuns({ ...experiment, runs: others }, form.names),
        store: form.store === '' ? undefined : form.store,
        answers: Object.fromEntries(given.map(([name, text]) => [name, requireValue(name, text)])),
      };
    },
    onChange,
  );
  const remove = (name: string) =>
    edit({
      runs: runs
        .filter((run) => run.name !== name)
        .map((run) => (run.continues === name ? { ...run, continues: undefined } : run)),
    });
  return (
    <>
      {runs.map((run, at) => {
        const change = (fields: Partial<typeof run>) =>
          edit({ runs: runs.with(at, { ...run, ...fields }) });
        return (
          <section key={run.name} aria-label={`Run ${run.name}`}>
            <header>
              <h3>
                Run {run.name} <small>{targetTitle(run)}</small>
              </h3>
              {run.name !== MAIN_RUN && (
                <Button size="small" onPress={() => remove(run.name)}>
                  Remove {run.name}
                </Button>
              )}
            </header>
            <Inputs form={formOf(run)} onChange={(texts) => change({ texts })} />
            <div className={styles['fields']}>
              <PlacementFields
                dag={dagOfRun(experiment, run)}
                workers={experiment.workers}
                placement={run.placement}
                onChange={(placement) => change({ placement })}
              />
              {run.name === MAIN_RUN ? (
                <>
                  <Select
                    label="Level"
                    choices={levelChoices}
                    value={level}
                    onChange={(chosen) => edit({ level: chosen })}
                  />
                  <Field
                    label="Stores its result under"
                    isMono
                    placeholder="no key"
                    value={store}
                    onChange={(key) => edit({ store: key })}
                  />
                </>
              ) : (
                <>
                  <AddedRunFields run={run} earlier={runs.slice(0, at)} onChange={change} />
                  <Field
                    label="Name"
                    isMono
                    value={names.get(run.name) ?? run.name}
                    onChange={(name) => edit({ names: new Map(names).set(run.name, name) })}
                  />
                </>
              )}
            </div>
          </section>
        );
      })}
      {[...answers].map(([name, text]) => (
        <Field
          key={name}
          label={`Answer of ${name}`}
          isMono
          value={text}
          onChange={(changed) => edit({ answers: new Map(answers).set(name, changed) })}
        />
      ))}
    </>
  );
}
