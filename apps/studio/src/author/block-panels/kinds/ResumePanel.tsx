/** The panel of *Resume a run*. */
import { listDags } from '@stormglass/client';
import type { Wait } from '@stormglass/core';
import { useBackend } from '../../../base/backend/backend.ts';
import { useRequest } from '../../../base/backend/queries.ts';
import { EMPTY, type FormValue, type Row, rowsValue } from '../../../base/document/form-values.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { LabelledRow, PanelNotice } from '../../panel-parts/parts.tsx';
import { type Edit, FormSlot } from '../../slots/FormSlot.tsx';
import { isEmpty, rowsOf } from '../../drawing/row-edits.ts';
import { memberAt } from '../../../base/blocks/preview.ts';
import { OperationLines } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { ValueRows } from '../MessageRows.tsx';
import { usedFieldsOf } from '../wait-edits.ts';

const BY_FIELD = '@field';

function firstAnswer({ answer }: Wait, used: readonly string[]): FormValue {
  if (answer === undefined)
    return used.length === 0 ? EMPTY : rowsValue(used.map((name) => [name, EMPTY]));
  return answer === 'yes-no' ? { ok: true } : { choice: answer[0] ?? '' };
}

function DeclaredAnswer({
  choices,
  value,
  onEdit,
}: {
  readonly choices: NonNullable<Wait['answer']>;
  readonly value: FormValue;
  readonly onEdit: Edit;
}) {
  const [name, rows] = [choices === 'yes-no' ? 'ok' : 'choice', new Map(rowsOf(value))];
  const [given = EMPTY, note = EMPTY] = [rows.get(name), rows.get('note')];
  const options =
    choices === 'yes-no'
      ? new Map([
          ['Yes', true],
          ['No', false],
        ])
      : new Map(choices.map((choice) => [choice, choice]));
  const chosen = [...options].find(([, one]) => one === given)?.[0] ?? BY_FIELD;
  const made = (answer: FormValue, text: FormValue) =>
    rowsValue([[name, answer], ...(isEmpty(text) ? [] : [['note', text] satisfies Row])]);
  return (
    <>
      <LabelledRow label="Answer">
        <Select
          label="Answer"
          isLabelHidden
          choices={[
            ...Array.from(options.keys(), (id) => ({ id, label: id })),
            { id: BY_FIELD, label: 'That of a field' },
          ]}
          value={chosen}
          onChange={(id) => onEdit(made(options.get(id) ?? EMPTY, note))}
        />
        {chosen === BY_FIELD && (
          <FormSlot
            at={['answer', name]}
            label="Field with the answer"
            mode="field"
            value={given}
            onEdit={(next, how) => onEdit(made(next, note), how)}
          />
        )}
      </LabelledRow>
      <LabelledRow label="Note">
        <FormSlot
          at={['answer', 'note']}
          label="Note"
          mode="text"
          placeholder="None"
          isOptional
          value={note}
          onEdit={(next, how) => onEdit(made(given, next), how)}
        />
      </LabelledRow>
    </>
  );
}

const choicesOf = (names: readonly string[], own: string, none: string) =>
  [...new Set([own, ...names])].map((id) => ({ id: id || '@none', label: id || none }));

export function ResumePanel(props: PanelProps<'resume'>) {
  const { card, form, shown, preview, edit } = props;
  const backend = useBackend();
  const dags = useRequest(['DAGs to resume'], () => listDags(backend)).value;
  const waitsOf = (name: string) =>
    (dags?.find((dag) => dag.name === name)?.nodes ?? []).flatMap(({ id, wait }) =>
      wait === undefined ? [] : { id, wait },
    );
  const waiting = (dags ?? []).filter(({ name }) => waitsOf(name).length > 0);
  const [dag, waits] = [dags?.find(({ name }) => name === form.dag), waitsOf(form.dag)];
  const wait = waits.find(({ id }) => id === form.wait)?.wait;
  const usedBy = (name: string, id: string) =>
    usedFieldsOf(dags?.find((candidate) => candidate.name === name)?.nodes ?? [], id);
  const [given] =
    preview?.operations.flatMap((operation) => (operation.kind === 'resume' ? [operation] : [])) ??
    [];
  const lacking = usedBy(form.dag, form.wait).filter(
    (name) =>
      given !== undefined &&
      wait?.answer === undefined &&
      memberAt(given.answer, [name]) === undefined,
  );
  const onAnswer: Edit = (answer, how) => edit({ ...form, answer }, how);
  function choose(name: string, id: string | undefined) {
    const [only, other] = waitsOf(name).filter(
      (candidate) => id === undefined || candidate.id === id,
    );
    const chosen = other === undefined ? only : undefined;
    edit({
      ...form,
      dag: name,
      wait: chosen?.id ?? '',
      answer: chosen ? firstAnswer(chosen.wait, usedBy(name, chosen.id)) : form.answer,
    });
  }
  const foot = (
    <ExampleFoot title="It will answer" note="when this run commits" form={shown} preview={preview}>
      {preview?.operations.map((operation, at) => (
        <OperationLines key={at} card={card.id} form={shown} operation={operation} />
      ))}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      {dags !== undefined && waiting.length === 0 && (
        <PanelNotice asks>
          No published DAG has a wait. Publish the one that is to be resumed first.
        </PanelNotice>
      )}
      <LabelledRow label="DAG" row="dag">
        <Select
          label="DAG"
          isLabelHidden
          choices={choicesOf(
            waiting.map(({ name }) => name),
            form.dag,
            'Choose a DAG',
          )}
          value={form.dag || '@none'}
          onChange={(id) => id !== '@none' && choose(id, undefined)}
        />
      </LabelledRow>
      <LabelledRow label="Named">
        <FormSlot
          at={['name']}
          label="Name of the run"
          mode="text"
          placeholder={
            dag?.runName === undefined
              ? 'The run’s name'
              : `A field with its ${dag.runName.split('.').at(-1)}`
          }
          value={form.name}
          onEdit={(name, how) => edit({ ...form, name }, how)}
        />
      </LabelledRow>
      <PanelNotice>
        <b>If no open run has this name, or several have it, none is resumed.</b> The caller is not
        told, and this run appears in <i>To do</i>.
      </PanelNotice>
      <LabelledRow label="Wait" row="wait">
        <Select
          label="Wait"
          isLabelHidden
          choices={choicesOf(
            waits.map(({ id }) => id),
            form.wait,
            'Choose a wait',
          )}
          value={form.wait || '@none'}
          onChange={(id) => id !== '@none' && choose(form.dag, id)}
        />
      </LabelledRow>
      {wait !== undefined && wait.answer === undefined ? (
        <ValueRows title="Answer" slot="answer" value={form.answer} onEdit={onAnswer} />
      ) : (
        <DeclaredAnswer choices={wait?.answer ?? 'yes-no'} value={form.answer} onEdit={onAnswer} />
      )}
      {lacking.length > 0 && (
        <PanelNotice asks>
          {form.dag} uses <code>{namesText(lacking)}</code> of the answer, which this answer lacks.
          Add a row of that name.
        </PanelNotice>
      )}
    </FormBody>
  );
}
