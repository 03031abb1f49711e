/** The controls of a traffic plan, which the dialog and the panel arrange differently. */
import type { FieldErrors } from '../run/form/invocation-form.ts';
import { countText } from '../text/format-amount.ts';
import { Field } from '../ui/Field.tsx';
import { Notice } from '../ui/Notice.tsx';
import { Select } from '../ui/Select.tsx';
import { CALLERS_MAX, SECONDS_CHOICES, type TrafficPlan } from './traffic-plan.ts';
import type { PlanChange } from './traffic-settings.ts';
import styles from './Traffic.module.css';

interface PlanProps {
  readonly plan: TrafficPlan;
  readonly onChange: (change: PlanChange) => void;
}

const callerChoices = Array.from({ length: CALLERS_MAX }, (_, index) => ({
  id: String(index + 1),
  label: countText(index + 1, 'caller'),
}));

const secondsChoices = SECONDS_CHOICES.map((seconds) => ({
  id: String(seconds),
  label: seconds < 60 ? countText(seconds, 'second') : countText(seconds / 60, 'minute'),
}));

export function PlanSelects({ plan, onChange }: PlanProps) {
  return (
    <>
      <Select
        label="Callers"
        choices={callerChoices}
        value={String(plan.callers)}
        onChange={(callers) => onChange({ callers: Number(callers) })}
      />
      <Select
        label="For"
        choices={secondsChoices}
        value={String(plan.seconds)}
        onChange={(seconds) => onChange({ seconds: Number(seconds) })}
      />
    </>
  );
}

const ROWS_MAX = 5;

const sourceChoices = [
  { id: 'saved', label: 'The saved inputs' },
  { id: 'lines', label: 'Values typed here' },
] as const;

export function PlanInputs(props: PlanProps & { readonly errors: FieldErrors }) {
  const { plan, errors, onChange } = props;
  if (plan.fields.length === 0) return null;
  return (
    <fieldset className={styles['inputs']}>
      <legend>Inputs</legend>
      {plan.saved.size > 0 && (
        <Select
          label="Inputs to take"
          isLabelHidden
          choices={sourceChoices}
          value={plan.takesSaved ? 'saved' : 'lines'}
          onChange={(source) => onChange({ takesSaved: source === 'saved' })}
        />
      )}
      <p>
        {plan.takesSaved
          ? `The calls take these in turn: ${[...plan.saved.keys()].join(', ')}.`
          : 'One value on each line; the calls take them in turn.'}{' '}
        <code>{'{n}'}</code> becomes the call’s number.
      </p>
      {plan.takesSaved && errors.size > 0 && (
        <Notice tone="danger">One of them does not fit. {[...errors.values()].join(' ')}</Notice>
      )}
      {(plan.takesSaved ? [] : plan.fields).map(({ id, node, parameter, isRequired }) => {
        const text = plan.inputs.get(id) ?? '';
        return (
          <Field
            key={id}
            label={`${node}.${parameter}`}
            isMono
            rows={Math.min(ROWS_MAX, text.split('\n').length)}
            placeholder={isRequired ? 'JSON or text' : 'default'}
            validationBehavior="aria"
            value={text}
            error={errors.get(id)}
            onChange={(changed) => onChange({ inputs: new Map([[id, changed]]) })}
          />
        );
      })}
    </fieldset>
  );
}
