/** The dialog of a DAG's own settings. A change is an edit, saved like any other. */
import { useState } from 'react';
import { getDocument, performGesture } from '../../base/document/document-store.ts';
import { HandlerFields } from '../../author/objective/HandlerFields.tsx';
import { LimitFields } from '../../author/objective/LimitFields.tsx';
import { ObjectiveFields } from '../../author/objective/ObjectiveFields.tsx';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { configureOf, dagFormOf } from './dag-settings.ts';
import { RunNameField } from '../../author/objective/RunNameField.tsx';

interface DagSettingsProps {
  readonly dag: string;
  readonly onClose: () => void;
}

export function DagSettings({ dag, onClose }: DagSettingsProps) {
  const [form, setForm] = useState(() => dagFormOf(getDocument()));
  const perform = async () => {
    const command = configureOf(form, getDocument());
    if (typeof command === 'string') return command;
    performGesture('Change the settings', command);
    return undefined;
  };
  return (
    <ActionDialog title={`Settings of ${dag}`} action="Apply" perform={perform} onClose={onClose}>
      <Field
        label="Timeout in ms"
        hint="Empty: 30 s, or what its functions may take"
        inputMode="numeric"
        value={form.timeout}
        onChange={(timeout) => setForm({ ...form, timeout })}
      />
      <RunNameField form={form} onChange={setForm} example="node.port.id" />
      <HandlerFields form={form} onChange={setForm} />
      <LimitFields form={form} onChange={setForm} keyExample="node.port.field" />
      <ObjectiveFields form={form} onChange={setForm} />
      <p>They apply to all callers once you publish the DAG.</p>
    </ActionDialog>
  );
}
