/** The input of a DAG's next run: a line or a JSON editor for each field, and the saved inputs. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import {
  changeForm,
  formOf,
  runFormStore,
  type Texts,
} from '../../base/document/run-form-store.ts';
import { ArgumentField } from '../../base/run/form/ArgumentField.tsx';
import type { ArgumentField as Field, FieldErrors } from '../../base/run/form/invocation-form.ts';
import { Button } from '../../base/ui/Button.tsx';
import { DialogWindow } from '../../base/ui/DialogWindow.tsx';
import { InputField } from './InputField.tsx';
import { inputError, lineText, spreadText } from './input-text.ts';
import { SavedInputs } from './SavedInputs.tsx';
import styles from './Inputs.module.css';

interface InputsDialogProps {
  readonly dag: string;
  readonly fields: readonly Field[];
  /** Why the last run did not start, by field. */
  readonly errors: FieldErrors;
  readonly onErrors: (errors: FieldErrors) => void;
  /** The word for `onRun`. */
  readonly action: string;
  readonly onRun: () => void;
  readonly onOptions: () => void;
  readonly onClose: () => void;
}

const spread = (texts: Texts): Texts =>
  new Map([...texts].map(([id, text]) => [id, spreadText(text)]));

export function InputsDialog(props: InputsDialogProps) {
  const { dag, fields, errors, action, onErrors, onRun, onOptions, onClose } = props;
  const { texts } = useStore(runFormStore, (forms) => forms.get(dag)) ?? formOf(dag);
  // The texts of the JSON editors, while those are shown. The form follows every valid change.
  const [edited, setEdited] = useState<Texts>();
  const isValid = fields.every(({ id }) => inputError(edited?.get(id) ?? '') === undefined);
  const hasErrors = errors.size > 0;
  useEffect(() => {
    if (hasErrors) document.querySelector<HTMLElement>('[role="dialog"] [aria-invalid]')?.focus();
  }, [hasErrors]);
  function type(id: string, text: string) {
    changeForm(dag, { texts: new Map(texts).set(id, text) });
    if (errors.has(id)) onErrors(new Map([...errors].filter(([one]) => one !== id)));
  }
  function run() {
    // Only the lines show why a run does not start.
    setEdited(undefined);
    onRun();
  }
  return (
    <DialogWindow
      title={`Input of ${dag}`}
      isWide={fields.length > 2}
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button variant="plain" onPress={onOptions}>
            Options…
          </Button>
          <Button
            variant="plain"
            data-testid="edit-inputs"
            isDisabled={!isValid}
            onPress={() => setEdited(edited === undefined ? spread(texts) : undefined)}
          >
            {edited === undefined ? 'Edit as JSON' : 'Edit as lines'}
          </Button>
          <Button onPress={onClose}>Close</Button>
          <Button variant="primary" isDisabled={!isValid} onPress={run}>
            {action}
          </Button>
        </>
      }
    >
      <div className={styles['dialog']}>
        <p>
          JSON, plain text, or <code>{'{"$ref": "key"}'}</code> for a key’s value.{' '}
          <em>Send traffic</em> takes the saved inputs in turn.
        </p>
        <div className={styles['fields']} role="group" aria-label="Arguments">
          {fields.map((field, at) =>
            edited === undefined ? (
              <ArgumentField
                key={field.id}
                field={field}
                text={texts.get(field.id) ?? ''}
                error={errors.get(field.id)}
                autoFocus={hasErrors ? field.id === [...errors.keys()][0] : at === 0}
                onChange={(text) => type(field.id, text)}
                onEnter={run}
              />
            ) : (
              <InputField
                key={field.id}
                name={`${field.node}.${field.parameter}`}
                placeholder={field.isRequired ? 'JSON or text' : (field.defaultText ?? 'default')}
                text={edited.get(field.id) ?? ''}
                onChange={(text) => {
                  setEdited(new Map(edited).set(field.id, text));
                  if (inputError(text) === undefined) type(field.id, lineText(text));
                }}
              />
            ),
          )}
        </div>
        <SavedInputs
          form={dag}
          texts={isValid ? new Map(fields.map(({ id }) => [id, texts.get(id) ?? ''])) : undefined}
          onChoose={(chosen) => {
            setEdited(edited && spread(chosen));
            changeForm(dag, { texts: chosen });
            onErrors(new Map());
          }}
        />
      </div>
    </DialogWindow>
  );
}
