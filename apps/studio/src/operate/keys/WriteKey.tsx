/** The dialog that creates a key or replaces its value. */
import { ifUnchanged, isConflict, putKey, type Seen } from '@stormglass/client';
import { keyDetail, type KeyDetail } from '@stormglass/contract';
import { isKey, type Key, KEY_LENGTH_MAX, parseJsonText } from '@stormglass/core';
import { useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { inThisSpace } from '../../base/address/space-address.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { Field } from '../../base/ui/Field.tsx';
import { keyAddress } from '../../base/address/addresses.ts';
import { GuardedDialog } from '../../author/saving/GuardedDialog.tsx';
import { valueText } from './value-text.ts';

interface WriteKeyProps {
  /** Absent for a new key. */
  readonly name?: Key;
  readonly detail?: KeyDetail | undefined;
  readonly onClose: () => void;
}

function hintOf(detail: KeyDetail | undefined): string | undefined {
  const siblings = detail?.siblings.length ?? 0;
  if (siblings > 1) return `It replaces all ${siblings} concurrent values.`;
  return detail?.expiresAt === undefined ? undefined : 'The value that you save will not expire.';
}

export function WriteKey({ name, detail, onClose }: WriteKeyProps) {
  const backend = useBackend();
  const isNew = name === undefined;
  const [key, setKey] = useState(name ?? '');
  const [text, setText] = useState(() => JSON.stringify(detail?.value, undefined, 2) ?? '');

  async function write(seen: Seen) {
    if (!isKey(key)) return `A key has 1 to ${KEY_LENGTH_MAX} characters.`;
    const parsed = parseJsonText(text);
    if (!parsed.ok) {
      const hint =
        parsed.cause === 'syntax' ? ' Text without quotes is not JSON: write "hello".' : '';
      return `The value ${parsed.reason}${hint}`;
    }
    const response = await putKey(backend, key, parsed.value, ifUnchanged(seen));
    if (isNew && isConflict(response)) return `There is already a key ${key}.`;
    if (!response.ok) return response;
    if (isNew) navigate(inThisSpace(keyAddress(key)));
    else await reloadQueries(backend);
    return response;
  }

  return (
    <GuardedDialog
      title={isNew ? 'New key' : `Edit ${name}`}
      action="Save"
      seen={detail}
      schema={keyDetail}
      textOf={valueText}
      mine={{ title: 'Yours', text }}
      perform={write}
      onClose={onClose}
    >
      {isNew && <Field label="Key" isMono autoFocus value={key} onChange={setKey} />}
      <Field
        label="Value, as JSON"
        isMono
        rows={10}
        autoFocus={!isNew}
        value={text}
        onChange={setText}
        hint={hintOf(detail)}
      />
    </GuardedDialog>
  );
}
