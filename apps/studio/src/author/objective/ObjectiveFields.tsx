/** The fields of an objective, for a dialog of settings. */
import { Field } from '../../base/ui/Field.tsx';
import { Select } from '../../base/ui/Select.tsx';
import type { ObjectiveForm } from './objective-form.ts';
import styles from '../../base/ui/Dialog.module.css';

const PERCENTILES = [
  { id: 'p99Ms', label: '99 % of the calls' },
  { id: 'p95Ms', label: '95 % of the calls' },
] as const;

interface ObjectiveFieldsProps<Form> {
  readonly form: Form;
  readonly onChange: (form: Form) => void;
}

export function ObjectiveFields<Form extends ObjectiveForm>(props: ObjectiveFieldsProps<Form>) {
  const { form, onChange } = props;
  return (
    <>
      <div className={styles['pair']}>
        <Select
          label="Objective"
          choices={PERCENTILES}
          value={form.percentile}
          onChange={(percentile) => onChange({ ...form, percentile })}
        />
        <Field
          label="Limit in ms"
          hint="Empty: no objective"
          inputMode="decimal"
          value={form.limit}
          onChange={(limit) => onChange({ ...form, limit })}
        />
      </div>
      <Field
        label="Rate in calls a second"
        hint="Optional. While the objective is missed, calls above the rate are refused"
        inputMode="decimal"
        value={form.rate}
        onChange={(rate) => onChange({ ...form, rate })}
      />
    </>
  );
}
