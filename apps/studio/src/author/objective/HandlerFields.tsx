/** The fields of `onFailure`, for a dialog of settings. */
import { Field } from '../../base/ui/Field.tsx';
import { Select } from '../../base/ui/Select.tsx';
import type { HandlerForm } from './handler-form.ts';
import styles from '../../base/ui/Dialog.module.css';

const KINDS = [
  { id: 'function', label: 'Start a function' },
  { id: 'dag', label: 'Start a DAG' },
] as const;

interface HandlerFieldsProps<Form> {
  readonly form: Form;
  readonly onChange: (form: Form) => void;
}

export function HandlerFields<Form extends HandlerForm>(props: HandlerFieldsProps<Form>) {
  const { form, onChange } = props;
  return (
    <>
      <div className={styles['pair']}>
        <Select
          label="On failure or cancellation"
          choices={KINDS}
          value={form.handlerKind}
          onChange={(handlerKind) => onChange({ ...form, handlerKind })}
        />
        <Field
          label="Handler"
          hint="Empty: nothing starts"
          isMono
          value={form.handler}
          onChange={(handler) => onChange({ ...form, handler })}
        />
      </div>
      {form.handler + form.handlerWhen !== '' && (
        <Field
          label="Start the handler only when"
          hint="Empty: always. A run whose handler has started cannot be retried"
          placeholder="error.type == 'cancelled'"
          isMono
          value={form.handlerWhen}
          onChange={(handlerWhen) => onChange({ ...form, handlerWhen })}
        />
      )}
    </>
  );
}
