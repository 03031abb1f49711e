/** The workbench's left column: where the inputs come from, and an editor for each. */
import type { InvocationStatus } from '@stormglass/contract';
import type { FunctionName, Parameter } from '@stormglass/core';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { functionForm, type Texts } from '../../base/document/run-form-store.ts';
import { keptArguments } from '../../base/run/again/fill-form.ts';
import { RunAgain } from '../../base/run/again/RunAgain.tsx';
import { anomaliesOf, inputText } from '../../base/text/run-texts.ts';
import { statusWords } from '../../base/text/status-words.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { type Choice, Select } from '../../base/ui/Select.tsx';
import { InputField } from '../inputs/InputField.tsx';
import { inputError, lineText } from '../inputs/input-text.ts';
import { SavedInputs } from '../inputs/SavedInputs.tsx';
import type { NodeOfRun } from './load-run.ts';
import type { Place } from './place.ts';
import { Truncated } from './Truncated.tsx';
import { type InputsState, TYPED } from './use-inputs.ts';
import { offeredPorts } from '../../base/document/forms.ts';
import { typedText } from '../../base/run/form/invocation-form.ts';
import styles from './Workbench.module.css';

const DESCRIPTION_LENGTH_MAX = 90;

function choiceOf(run: InvocationStatus, now: Date, hasSubject: boolean): Choice<string> {
  const input = inputText(run);
  const parts = [
    hasSubject ? (run.dag ?? 'called alone') : undefined,
    run.trigger,
    input.length > DESCRIPTION_LENGTH_MAX ? `${input.slice(0, DESCRIPTION_LENGTH_MAX)}…` : input,
  ];
  return {
    id: run.invocation,
    label: `${statusWords[run.status]} ${dateTimeText(run.startedAt, now)}${run.isDryRun === true ? ', dry run' : ''}`,
    description: [...anomaliesOf(run).map(({ name }) => name), ...parts]
      .filter(Boolean)
      .join(' · '),
  };
}

function originOf(parameter: string, place: Place | undefined): string | undefined {
  if (place === undefined) return undefined;
  const { node, edges } = place;
  const sources = edges.filter((edge) => edge.to === node.id && edge.parameter === parameter);
  const from = [...new Set(sources.map((edge) => edge.from))].join(' or ');
  return [node.each === parameter && 'for each', from && `from ${from}`].filter(Boolean).join(', ');
}

/** Why a run has no inputs for the node, if that is so. */
function absenceText({ record, node, ran, missing }: NodeOfRun): string | undefined {
  if (keptArguments(record) === undefined)
    return 'The history did not keep the inputs of that run.';
  if (ran?.startedAt !== undefined || record.status === 'running') return undefined;
  return (
    missing ??
    `${node} did not start in that run. Its inputs come from the request and from the other ` +
      'nodes’ results.'
  );
}

interface InputsPaneProps {
  readonly name: FunctionName;
  readonly place: Place | undefined;
  readonly ports: readonly Parameter[];
  readonly state: InputsState;
  /** The problem that stopped the last attempt to run. */
  readonly errors: Texts;
}

/** A block's ports for fields matter only while a line leads to them. */
function shownPortsOf(ports: readonly Parameter[], place: Place | undefined): readonly Parameter[] {
  if (place === undefined) return ports;
  const offered = offeredPorts(ports.map(({ name }) => name));
  return ports.filter(({ name }) => offered.includes(name) || originOf(name, place) !== '');
}

export function InputsPane({ name, place, ports: declared, state, errors }: InputsPaneProps) {
  const ports = shownPortsOf(declared, place);
  const now = nowOf(useBackend());
  const { from, run, runs, problem, isEdited, inputs } = state;
  const isUnlisted = run && runs.every(({ invocation }) => invocation !== run.record.invocation);
  const choices = [
    { id: TYPED, label: 'Typed by hand' },
    ...[...(isUnlisted ? [run.record] : []), ...runs].map((one) => choiceOf(one, now, !place)),
  ];
  const defaults = new Map(Object.entries(place?.node.arguments ?? {}));
  const absence = run && ports.length > 0 ? absenceText(run) : undefined;
  const texts = new Map(ports.map((port) => [port.name, inputs.texts.get(port.name) ?? '']));
  const isWhole = [...texts].every(([id, text]) => !inputs.truncated.has(id) && !inputError(text));
  return (
    <section className={styles['inputs']} aria-label="Inputs">
      <h3 className={styles['heading']}>
        Inputs
        {isEdited && from !== undefined && (
          <Button size="small" variant="plain" onPress={() => state.takeFrom(from)}>
            Undo my changes
          </Button>
        )}
      </h3>
      <Select
        label={from === TYPED ? 'Taken from' : `Taken from the run${isEdited ? ', changed' : ''}`}
        data-testid="inputs-from"
        choices={choices}
        value={from ?? ''}
        onChange={state.takeFrom}
      />
      {problem !== undefined && <Notice tone="danger">{problem.detail}</Notice>}
      {absence !== undefined && <p className={styles['quiet']}>{absence}</p>}
      {ports.length === 0 && <p className={styles['quiet']}>{name} has no parameters.</p>}
      {ports.map(({ name: parameter, required }) => {
        const beginning = inputs.truncated.get(parameter);
        const fixed = defaults.has(parameter) ? typedText(defaults.get(parameter)) : undefined;
        return (
          <InputField
            key={parameter}
            name={parameter}
            origin={originOf(parameter, place)}
            placeholder={fixed ?? (required || beginning ? 'JSON or text' : 'default')}
            text={texts.get(parameter) ?? ''}
            error={errors.get(parameter)}
            onChange={(text) => state.type(parameter, text)}
          >
            {beginning !== undefined && run !== undefined && <Truncated beginning={beginning} />}
          </InputField>
        );
      })}
      {ports.length > 0 && (
        <SavedInputs
          form={functionForm(name)}
          texts={
            isWhole ? new Map([...texts].map(([id, text]) => [id, lineText(text)])) : undefined
          }
          onChoose={state.takeSaved}
        />
      )}
      {run !== undefined && !isEdited && keptArguments(run.record) !== undefined && (
        <div className={styles['again']}>
          <RunAgain run={run.record} />
          <p className={styles['quiet']}>
            Repeats the whole request{run.record.dag && ` to ${run.record.dag}`}, and writes real
            keys.
          </p>
        </div>
      )}
    </section>
  );
}
