/** One trigger: its form, the command that calls it, and its last runs. */
import { deleteTrigger, ifUnchanged, isConflict, orAbsent, putTrigger } from '@stormglass/client';
import type { TriggerBody, TriggerDetail } from '@stormglass/contract';
import { useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { ClosedPorts } from './ClosedPorts.tsx';
import { Gives } from './Gives.tsx';
import { LastRuns } from './LastRuns.tsx';
import { curlLineOf } from './open-ports.ts';
import { Row } from './Row.tsx';
import { bodyOf, errorsOf, formOf, type TriggerForm } from './trigger-form.ts';
import {
  AddressFields,
  AuthField,
  CallerFields,
  FailureFields,
  KeyFields,
  RunFields,
  ScheduleFields,
  TargetField,
  Text,
} from './TriggerFields.tsx';
import { useOpenPorts } from './use-triggers.ts';
import styles from './Triggers.module.css';

/** Unsaved changes, and the saved trigger from which they began. */
export interface TriggerDraft {
  readonly form: TriggerForm;
  readonly base: TriggerDetail | undefined;
}

interface TriggerEditorProps {
  /** One of the two is there. */
  readonly saved: TriggerDetail | undefined;
  readonly draft: TriggerDraft | undefined;
  readonly choosesTarget: boolean;
  readonly onDraft: (draft: TriggerDraft | undefined) => void;
  readonly onSaved: (name: string) => void;
}

const CHANGED_MEANWHILE =
  'Somebody else has changed this trigger. Save again to replace their changes, or discard yours.';

function DeleteTrigger({ trigger }: { readonly trigger: TriggerDetail }) {
  const backend = useBackend();
  const [isAsking, setAsking] = useState(false);
  async function remove() {
    const response = await deleteTrigger(backend, trigger.name).then(orAbsent);
    if (!response.ok) return response.problem.detail;
    await reloadQueries(backend);
    return undefined;
  }
  return (
    <>
      <Button size="small" onPress={() => setAsking(true)}>
        Delete
      </Button>
      {isAsking && (
        <ActionDialog
          title={`Delete ${trigger.name}?`}
          action="Delete trigger"
          cancel="Keep it"
          variant="danger"
          perform={remove}
          onClose={() => setAsking(false)}
        >
          <p>It starts no more runs, and cannot be restored. Its runs stay in the history.</p>
        </ActionDialog>
      )}
    </>
  );
}

function useSaving({ saved, draft, onDraft, onSaved }: TriggerEditorProps) {
  const backend = useBackend();
  const [problem, setProblem] = useState<string>();
  const [isPending, setPending] = useState(false);
  const [isTried, setTried] = useState(false);
  async function put(name: string, body: TriggerBody, base: TriggerDetail | undefined) {
    setPending(true);
    const response = await putTrigger(backend, name, body, ifUnchanged(base));
    await reloadQueries(backend);
    setPending(false);
    const conflict = base === undefined ? `Another trigger is called ${name}.` : CHANGED_MEANWHILE;
    if (response.ok) setProblem(undefined);
    else setProblem(isConflict(response) ? conflict : response.problem.detail);
    return response;
  }
  async function save() {
    setTried(true);
    if (draft === undefined || isPending || Object.keys(errorsOf(draft.form)).length > 0) return;
    const { form, base } = draft;
    const seen = problem === CHANGED_MEANWHILE ? saved : base;
    const response = await put(form.name, bodyOf(form, saved?.enabled ?? true), seen);
    if (response.ok) onSaved(form.name);
  }
  /** Saves immediately, and leaves the draft's other changes unsaved. */
  async function switchTo(enabled: boolean) {
    if (saved === undefined || isPending) return;
    const response = await put(saved.name, { ...saved, enabled }, saved);
    if (response.ok && draft?.base?.etag === saved.etag)
      onDraft({ ...draft, base: response.value });
  }
  function discard() {
    setProblem(undefined);
    onDraft(undefined);
  }
  return { problem, isTried, save, switchTo, discard };
}

function Actions({
  saved,
  draft,
  saving,
}: TriggerEditorProps & { readonly saving: ReturnType<typeof useSaving> }) {
  return (
    <div className={styles['actions']}>
      {saved && (
        <label className={styles['option']}>
          <input
            type="checkbox"
            checked={saved.enabled}
            onChange={({ target }) => void saving.switchTo(target.checked)}
          />
          Enabled
        </label>
      )}
      {saved && <DeleteTrigger trigger={saved} />}
      {draft && (
        <Button size="small" onPress={saving.discard}>
          Discard
        </Button>
      )}
      <Button size="small" type="submit" isDisabled={!draft}>
        {saved ? 'Save trigger' : 'Create trigger'}
      </Button>
    </div>
  );
}

export function TriggerEditor(props: TriggerEditorProps) {
  const { saved, draft, choosesTarget, onDraft } = props;
  const backend = useBackend();
  const mayChange = useMayChange();
  const saving = useSaving(props);
  const form = draft?.form ?? (saved && formOf(saved, nowOf(backend)));
  const ports = useOpenPorts(form?.target);
  if (form === undefined) return null;
  const fields = {
    form,
    saved,
    errors: saving.isTried ? errorsOf(form) : {},
    change: (change: Partial<TriggerForm>) =>
      onDraft({ form: { ...form, ...change }, base: draft ? draft.base : saved }),
  };
  const curlLine = saved?.http && ports && curlLineOf(saved, ports);
  return (
    <div className={styles['editor']}>
      <form
        className={styles['form']}
        aria-label={saved ? `Trigger ${saved.name}` : 'New trigger'}
        onSubmit={(event) => {
          event.preventDefault();
          // A dialog's form is elsewhere in the page, but its events pass through here.
          if (event.target === event.currentTarget) void saving.save();
        }}
      >
        {saved === undefined && (
          <Row title="Name">
            <Text {...fields} name="name" label="Name" autoFocus />
          </Row>
        )}
        {choosesTarget && <TargetField {...fields} />}
        {form.kind === 'http' && <AddressFields {...fields} />}
        {form.kind === 'schedule' && <ScheduleFields {...fields} />}
        {form.kind === 'key' && <KeyFields {...fields} />}
        {form.kind === 'failure' && <FailureFields {...fields} />}
        {ports && form.target && (
          <Gives form={form} ports={ports} warning={draft ? undefined : saved?.warning} />
        )}
        {form.kind === 'http' && <AuthField {...fields} />}
        {form.kind === 'http' && <CallerFields {...fields} />}
        <RunFields {...fields} />
        <ClosedPorts {...fields} ports={ports ?? []} />
        {mayChange && (
          <div className={styles['foot']} data-unsaved={draft !== undefined}>
            {saving.problem !== undefined && <Notice tone="danger">{saving.problem}</Notice>}
            <Actions {...props} saving={saving} />
          </div>
        )}
      </form>
      {saved && (
        <div className={styles['use']}>
          {curlLine !== undefined && (
            <div className={styles['command']}>
              <pre data-testid="trigger-curl">{curlLine}</pre>
              <CopyButton text={curlLine} label="Copy the command" />
            </div>
          )}
          <LastRuns trigger={saved} />
        </div>
      )}
    </div>
  );
}
