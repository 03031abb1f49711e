/** The limits within which the policy decides, which the owner can change or pause. */
import { putScaling } from '@stormglass/client';
import type { ScalingSettings, ScalingSettingsBody } from '@stormglass/contract';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { ObjectiveFields } from '../../author/objective/ObjectiveFields.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { bodyOf, formOf, type SettingsForm } from './settings-form.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import dialog from '../../base/ui/Dialog.module.css';

interface SettingsProps {
  readonly settings: ScalingSettings;
  /** A single server has no machines to count, and nothing to pause. */
  readonly isSingle: boolean;
}

export function Settings({ settings, isSingle }: SettingsProps) {
  const backend = useBackend();
  const [form, setForm] = useState<SettingsForm>();
  const [refusal, setRefusal] = useState<string>();
  const { machinesMin, machinesMax, isPaused } = settings;
  const { percentile, limit } = formOf(settings);
  const least = machinesMin < machinesMax ? `${machinesMin} to ` : '';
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
        {!isSingle && `${least}${countText(machinesMax, 'machine')}. `}
        {limit === ''
          ? 'No objective for all calls.'
          : `${percentile.slice(1, 3)} % of all calls within ${limit}\u00A0ms.`}{' '}
        {isPaused && <span className={dashboard['warning']}>Scaling is paused.</span>}
      </p>
      <div className={page['line']}>
        <Button onPress={() => setForm(formOf(settings))}>Change…</Button>
        {(!isSingle || isPaused) && (
          <Button onPress={() => save({ isPaused: !isPaused }).then(setRefusal)}>
            {isPaused ? 'Resume scaling' : 'Pause scaling'}
          </Button>
        )}
      </div>
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
      {form !== undefined && (
        <ActionDialog
          title="Scaling settings"
          action="Save"
          perform={() => save(bodyOf(form))}
          onClose={() => setForm(undefined)}
        >
          <ObjectiveFields form={form} onChange={setForm} />
          {!isSingle && (
            <div className={dialog['pair']}>
              <Field
                label="Minimum of machines"
                inputMode="numeric"
                value={form.min}
                onChange={(min) => setForm({ ...form, min })}
              />
              <Field
                label="Maximum of machines"
                inputMode="numeric"
                value={form.max}
                onChange={(max) => setForm({ ...form, max })}
              />
            </div>
          )}
        </ActionDialog>
      )}
    </section>
  );
}
