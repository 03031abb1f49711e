/** The dialogs that make an API key, and then show its secret for the only time. */
import { createApiKey, listFunctions, listTriggers } from '@stormglass/client';
import type { ApiKeyCreated } from '@stormglass/contract';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { CreatedSecret } from './CreatedSecret.tsx';
import { useChange } from './use-change.ts';
import { useOwnFunctions } from '../../base/blocks/use-block-functions.ts';
import styles from './Settings.module.css';

interface ChoicesProps {
  readonly legend: string;
  /** `undefined` while they load. */
  readonly options: readonly { readonly name: string; readonly note?: string }[] | undefined;
  readonly empty: string;
  readonly chosen: readonly string[];
  readonly onChange: (chosen: string[]) => void;
}

function Choices({ legend, options, empty, chosen, onChange }: ChoicesProps) {
  return (
    <fieldset className={styles['choices']}>
      <legend>{legend}</legend>
      <div>
        {options?.map(({ name, note }) => (
          <label key={name} className={styles['choice']}>
            <input
              type="checkbox"
              checked={chosen.includes(name)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, name] : chosen.filter((one) => one !== name))
              }
            />
            <span>
              {name} {note !== undefined && <code>{note}</code>}
            </span>
          </label>
        ))}
        {options?.length === 0 && <p>{empty}</p>}
      </div>
    </fieldset>
  );
}

export function CreatedApiKey({
  apiKey,
  onClose,
}: {
  readonly apiKey: ApiKeyCreated;
  readonly onClose: () => void;
}) {
  const facts = [
    { label: 'URL', noun: 'URL', text: apiKey.url },
    { label: 'Id', noun: 'id', text: apiKey.id },
  ];
  return (
    <CreatedSecret
      title="The API key is ready"
      secret={apiKey.secret}
      facts={facts}
      onClose={onClose}
    >
      Callers send <code>Authorization: Bearer</code> with the secret. An AWS client takes the URL
      as its endpoint, and the id and the secret as its access key.
    </CreatedSecret>
  );
}

interface NewApiKeyProps {
  readonly onCreated: (apiKey: ApiKeyCreated) => void;
  readonly onClose: () => void;
}

export function NewApiKey({ onCreated, onClose }: NewApiKeyProps) {
  const backend = useBackend();
  const change = useChange();
  const allTriggers = useRequest(['triggers'], () => listTriggers(backend));
  const allFunctions = useRequest(['functions'], () => listFunctions(backend));
  const [name, setName] = useState('');
  const [triggers, setTriggers] = useState<string[]>([]);
  const ownFunctions = useOwnFunctions(allFunctions.value);
  const [functions, setFunctions] = useState<string[]>([]);

  async function create() {
    if (triggers.length + functions.length === 0) return 'Tick what the API key may call.';
    const label = name.trim() === '' ? undefined : name;
    const response = createApiKey(backend, { name: label, triggers, functions });
    const refusal = await change(response);
    const result = await response;
    if (result.ok) onCreated(result.value);
    return refusal;
  }

  return (
    <ActionDialog title="New API key" action="Create" perform={create} onClose={onClose}>
      <Field
        label="Name"
        autoFocus
        placeholder="Who will use it"
        maxLength={100}
        value={name}
        onChange={setName}
      />
      <RetryNotice problem={allTriggers.problem ?? allFunctions.problem} />
      <Choices
        legend="HTTP endpoints that it opens"
        options={allTriggers.value?.flatMap(({ name: trigger, http }) =>
          http === undefined ? [] : { name: trigger, note: `${http.method} ${http.path}` },
        )}
        empty="None yet. Add one among a DAG’s triggers."
        chosen={triggers}
        onChange={setTriggers}
      />
      <Choices
        legend="Functions that it may call through Lambda Invoke"
        options={ownFunctions
          ?.map((one) => ({ name: one.name }))
          .toSorted((a, b) => a.name.localeCompare(b.name))}
        empty="There are no functions yet."
        chosen={functions}
        onChange={setFunctions}
      />
    </ActionDialog>
  );
}
