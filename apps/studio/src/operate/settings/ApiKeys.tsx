/** The API keys of the space. Only the dialog that makes one shows its secret. */
import { deleteApiKey, listApiKeys, orAbsent } from '@stormglass/client';
import type { ApiKeyCreated, ApiKeyDetail } from '@stormglass/contract';
import { Plus } from 'lucide-react';
import { useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { CreatedApiKey, NewApiKey } from './NewApiKey.tsx';
import { Section } from './Section.tsx';
import { useChange } from './use-change.ts';
import styles from './Settings.module.css';

const titleOf = ({ name, id }: ApiKeyDetail): string => name || id;

function ApiKeyFacts({ apiKey }: { readonly apiKey: ApiKeyDetail }) {
  const backend = useBackend();
  const { id, triggers, functions, url, createdAt } = apiKey;
  return (
    <div className={styles['facts']}>
      <strong className={styles['name']}>{apiKey.name || 'Without a name'}</strong>
      {triggers.length > 0 && <p>HTTP endpoints: {triggers.join(', ')}</p>}
      {functions.length > 0 && <p>Lambda Invoke: {functions.join(', ')}</p>}
      {triggers.length + functions.length === 0 && (
        <p className={styles['warning']}>Opens nothing</p>
      )}
      <p>
        <code>{id}</code> · <code>{url}</code> · made {dateTimeText(createdAt, nowOf(backend))}
      </p>
    </div>
  );
}

export function ApiKeys() {
  const backend = useBackend();
  const change = useChange();
  const showsActions = useShowsActions();
  const { value: apiKeys, problem } = useRequest(['api-keys'], () => listApiKeys(backend));
  const [isAdding, setAdding] = useState(false);
  const [created, setCreated] = useState<ApiKeyCreated>();
  const [deleting, setDeleting] = useState<ApiKeyDetail>();
  const rows = apiKeys?.map((apiKey) => (
    <li key={apiKey.id}>
      <ApiKeyFacts apiKey={apiKey} />
      {showsActions && (
        <Button
          size="small"
          aria-label={`Delete ${titleOf(apiKey)}`}
          needs="deploy"
          onPress={() => setDeleting(apiKey)}
        >
          Delete
        </Button>
      )}
    </li>
  ));
  return (
    <>
      <Section
        title="API keys"
        purpose="An API key lets a caller from outside use the HTTP endpoints and functions that it names, and nothing else."
        problem={problem}
        rows={rows}
        empty="No API keys yet."
        footer={
          showsActions && (
            <Button needs="deploy" data-testid="new-api-key" onPress={() => setAdding(true)}>
              <Plus size={16} aria-hidden />
              New API key
            </Button>
          )
        }
      />
      {isAdding && <NewApiKey onCreated={setCreated} onClose={() => setAdding(false)} />}
      {!isAdding && created !== undefined && (
        <CreatedApiKey apiKey={created} onClose={() => setCreated(undefined)} />
      )}
      {deleting !== undefined && (
        <ActionDialog
          title={`Delete the API key ${titleOf(deleting)}?`}
          action="Delete API key"
          variant="danger"
          perform={() => change(deleteApiKey(backend, deleting.id).then(orAbsent))}
          onClose={() => setDeleting(undefined)}
        >
          <p>Its callers are refused from then on.</p>
        </ActionDialog>
      )}
    </>
  );
}
