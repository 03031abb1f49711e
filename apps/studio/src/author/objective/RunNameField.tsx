/** The field of `runName`, for a dialog of settings. */
import { Field } from '../../base/ui/Field.tsx';

interface RunNameFieldProps<Form> {
  readonly form: Form;
  readonly onChange: (form: Form) => void;
  readonly example: string;
}

export function RunNameField<Form extends { readonly runName: string }>({
  form,
  onChange,
  example,
}: RunNameFieldProps<Form>) {
  return (
    <Field
      label="Name each run by"
      hint="A path into the input. Lists show that value, and a resume can use it"
      placeholder={example}
      isMono
      value={form.runName}
      onChange={(runName) => onChange({ ...form, runName })}
    />
  );
}
