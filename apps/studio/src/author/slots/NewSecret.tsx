/** The dialog that stores a new secret for the host of a request. */
import { listSecrets, putSecret } from '@stormglass/client';
import { isDistinct, NAME_PATTERN } from '@stormglass/core';
import { useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Field } from '../../base/ui/Field.tsx';

export const TOO_SIMPLE =
  'A request fails if its response happens to contain such a simple secret.';

/** `PAY_TOKEN` for `api.pay.example`, with a number if that is taken. */
export function secretNameFor(host: string | undefined, taken: readonly string[]): string {
  const service = /(?:^|\.)([a-z][\w-]*)\.[a-z]+(?::\d+)?$/u.exec(host ?? '')?.[1];
  const stem = `${(service ?? 'api').toUpperCase().replaceAll('-', '_').slice(0, 40)}_TOKEN`;
  let name = stem;
  for (let count = 2; taken.includes(name); count += 1) name = `${stem}${count}`;
  return name;
}

/** Never replaces a secret. Resolves to the reason for a refusal, if any. */
export async function storeSecret(
  backend: Backend,
  name: string,
  value: string,
  host: string | undefined,
): Promise<string | undefined> {
  if (host === undefined) return 'Type the URL first: a secret goes only to its host.';
  const stored = await listSecrets(backend);
  if (!stored.ok) return stored.problem.detail;
  const isTaken = stored.value.some((one) => one.name === name);
  const response = isTaken ? undefined : await putSecret(backend, name, { value, hosts: [host] });
  await reloadQueries(backend);
  if (response === undefined) return `The secret ${name} already exists.`;
  return response.ok ? undefined : response.problem.detail;
}

interface NewSecretProps {
  readonly name: string;
  readonly host: string | undefined;
  readonly onStored: (name: string) => void;
  readonly onClose: () => void;
}

export function NewSecret({ host, onStored, onClose, ...first }: NewSecretProps) {
  const backend = useBackend();
  const [name, setName] = useState(first.name);
  const [value, setValue] = useState('');
  const error = NAME_PATTERN.test(name)
    ? undefined
    : 'Letters, digits, - and _; a letter or _ first.';
  async function store() {
    const lacking = value.trim() === '' ? `Enter the value of ${name}.` : undefined;
    const refusal = error ?? lacking ?? (await storeSecret(backend, name, value.trim(), host));
    if (refusal === undefined) onStored(name);
    return refusal;
  }
  return (
    <ActionDialog title="New secret" action="Store it" perform={store} onClose={onClose}>
      <Field label="Name" isMono value={name} error={error} onChange={setName} />
      <Field
        label="Value"
        isMono
        autoFocus
        hint={`It goes only to ${host ?? 'the URL’s host'}. The studio never shows it again. ${value === '' || isDistinct(value) ? '' : TOO_SIMPLE}`}
        value={value}
        onChange={setValue}
      />
    </ActionDialog>
  );
}
