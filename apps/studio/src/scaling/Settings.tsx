/** The limits within which the policy decides, which the owner can change or pause. */
import { putScaling } from '@stormglass/client';
import type { ScalingSettings, ScalingSettingsBody } from '@stormglass/contract';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { reloadQueries } from '../backend/queries.ts';
import { countText } from '../text/format-amount.ts';
import { ActionDialog } from '../ui/ActionDialog.tsx';
import { Button } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import { Notice } from '../ui/Notice.tsx';
import { Select } from '../ui/Select.tsx';
import { bodyOf, formOf, type SettingsForm } from './settings-form.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../page/Page.module.css';
import styles from './Scaling.module.css';

const PERCENTILES = [
  { id: 'p99Ms', label: '99 % of all calls' },
  { id: 'p95Ms', label: '95 % of all calls' },
] as const;

export function Settings({ settings }: { readonly settings: ScalingSettings }) {
  const backend = useBackend();
  const [form, setForm] = useState<SettingsForm>();
  const [refusal, setRefusal] = useState<string>();
  const { machinesMin, machinesMax, isPaused } = settings;
  const { percentile, limit } = formOf(settings);
  async function save(body: ScalingSettingsBody | string) {
    if (typeof body === 'string') return body;
    const response = await putScaling(backend, body);
    await reloadQueries(backend);
    return response.ok ? undefined : response.problem.detail;
  }
  return (
    <section className={dashboard['panel']} aria-label="Settings">
      <h3 className={page['heading']}>Settings</h3>
      <p>
        {machinesMin < machinesMax && `${machinesMin} to `}
        {countText(machinesMax, 'machine')}.{' '}
        {limit === ''
          ? 'No objective for all calls.'
          : `${percentile.slice(1, 3)} % of all calls within ${limit}\u00A0ms.`}{' '}
        {isPaused && <span className={dashboard['warning']}>Scaling is paused.</span>}
      </p>
      <div className={page['line']}>
        <Button onPress={() => setForm(formOf(settings))}>Change…</Button>
        <Button onPress={() => void save({ isPaused: !isPaused }).then(setRefusal)}>
          {isPaused ? 'Resume scaling' : 'Pause scaling'}
        </Button>
      </div>
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
      {form !== undefined && (
        <ActionDialog
          title="Scaling settings"
          action="Save"
          perform={() => save(bodyOf(form))}
          onClose={() => setForm(undefined)}
        >
          <Fields form={form} onChange={setForm} />
        </ActionDialog>
      )}
    </section>
  );
}

interface FieldsProps {
  readonly form: SettingsForm;
  readonly onChange: (form: SettingsForm) => void;
}

function Fields({ form, onChange }: FieldsProps) {
  const field = (name: 'limit' | 'rate' | 'min' | 'max', label: string, hint?: string) => (
    <Field
      label={label}
      hint={hint}
      inputMode="decimal"
      value={form[name]}
      onChange={(text) => onChange({ ...form, [name]: text })}
    />
  );
  return (
    <>
      <div className={styles['pair']}>
        <Select
          label="Objective"
          choices={PERCENTILES}
          value={form.percentile}
          onChange={(percentile) => onChange({ ...form, percentile })}
        />
        {field('limit', 'Limit in ms', 'Empty: no objective')}
      </div>
      {field(
        'rate',
        'Rate in calls a second',
        'Optional. While the objective is missed, calls above the rate are refused',
      )}
      <div className={styles['pair']}>
        {field('min', 'Minimum of machines')}
        {field('max', 'Maximum of machines')}
      </div>
    </>
  );
}
