/** The inputs of a DAG's run form, each in an editor for JSON. The form follows every valid change. */
import type { DagDetail } from '@stormglass/contract';
import { useState } from 'react';
import type { Callees } from '../../base/document/callees.ts';
import { changeForm, formOf, type Texts } from '../../base/document/run-form-store.ts';
import { argumentFieldsOf } from '../../base/run/form/invocation-form.ts';
import { Button } from '../../base/ui/Button.tsx';
import { offeredCommands } from '../../base/ui/commands.ts';
import { DialogWindow } from '../../base/ui/DialogWindow.tsx';
import { InputField } from './InputField.tsx';
import { inputError, lineText, spreadText } from './input-text.ts';
import { SavedInputs } from './SavedInputs.tsx';
import styles from './Inputs.module.css';

interface InputsDialogProps {
  readonly dag: DagDetail;
  readonly functions: Callees;
  readonly onClose: () => void;
}

const mapTexts = (texts: Texts, change: (text: string) => string): Texts =>
  new Map([...texts].map(([id, text]) => [id, change(text)]));

export function InputsDialog({ dag, functions, onClose }: InputsDialogProps) {
  const { name } = dag;
  const fields = argumentFieldsOf(dag, functions);
  const [texts, setTexts] = useState(() => mapTexts(formOf(name).texts, spreadText));
  const lines = new Map(fields.map(({ id }) => [id, lineText(texts.get(id) ?? '')]));
  const isValid = fields.every(({ id }) => inputError(texts.get(id) ?? '') === undefined);
  function type(id: string, text: string) {
    setTexts(new Map(texts).set(id, text));
    if (inputError(text) === undefined)
      changeForm(name, { texts: new Map(formOf(name).texts).set(id, lineText(text)) });
  }
  return (
    <DialogWindow
      title={`Inputs of ${name}`}
      isWide={fields.length > 2}
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>Close</Button>
          <Button
            variant="primary"
            isDisabled={!isValid}
            onPress={() => {
              onClose();
              offeredCommands().get('run')?.();
            }}
          >
            Run
          </Button>
        </>
      }
    >
      <div className={styles['dialog']}>
        <p>
          JSON, plain text, or <code>{'{"$ref": "key"}'}</code> for a key’s value.{' '}
          <em>Send traffic</em> takes the saved inputs in turn.
        </p>
        <div className={styles['fields']}>
          {fields.map(({ id, node, parameter, isRequired, defaultText }) => (
            <InputField
              key={id}
              name={`${node}.${parameter}`}
              placeholder={isRequired ? 'JSON or text' : (defaultText ?? 'default')}
              text={texts.get(id) ?? ''}
              onChange={(text) => type(id, text)}
            />
          ))}
        </div>
        <SavedInputs
          form={name}
          texts={isValid ? lines : undefined}
          onChoose={(chosen) => {
            setTexts(mapTexts(chosen, spreadText));
            changeForm(name, { texts: chosen });
          }}
        />
      </div>
    </DialogWindow>
  );
}
