/** The API keys that open a trigger, and the way to make another. */
import { createApiKey, listApiKeys } from '@stormglass/client';
import { KeyRound, Plus } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import styles from './Triggers.module.css';

export function KeyChips({ trigger }: { readonly trigger: string }) {
  const backend = useBackend();
  const keys = useRequest(['api keys'], () => listApiKeys(backend)).value;
  const [name, setName] = useState<string>();
  const [secret, setSecret] = useState<string>();
  async function create() {
    const body = { name: name?.trim() || undefined, triggers: [trigger] };
    const response = await createApiKey(backend, body);
    if (!response.ok) return response.problem.detail;
    setSecret(response.value.secret);
    await reloadQueries(backend);
    return undefined;
  }
  return (
    <>
      <div className={styles['chips']}>
        {keys
          ?.filter(({ triggers }) => triggers.includes(trigger))
          .map((key) => (
            <span key={key.id} className={styles['chip']}>
              <KeyRound size={14} aria-hidden />
              {key.name ?? key.id}
            </span>
          ))}
        <Button size="small" aria-label="New API key" onPress={() => setName('')}>
          <Plus size={14} aria-hidden />
          API key
        </Button>
      </div>
      {secret !== undefined && (
        <Notice tone="info" actions={<CopyButton text={secret} label="Copy" isLabelShown />}>
          <code data-testid="api-key-secret">{secret}</code> is the secret. It is shown only now.
        </Notice>
      )}
      {name !== undefined && (
        <ActionDialog
          title={`New API key for ${trigger}`}
          action="Create"
          perform={create}
          onClose={() => setName(undefined)}
        >
          <Field
            label="Name"
            autoFocus
            value={name}
            onChange={setName}
            hint="Who gets it, such as shop. It opens only this trigger, and is revoked in the settings."
          />
        </ActionDialog>
      )}
    </>
  );
}
