/** Writes a value: of a new key, or in place of the one that is there. */
import { KEY_LENGTH_MAX, isKey, type Key, type KeyDetail } from '@stormglass/core';
import { useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { getKey, putKey } from '../api/keys.ts';
import { askAgain } from '../api/use-answer.ts';
import { ActionDialog } from '../design/primitives/ActionDialog.tsx';
import { Field } from '../design/primitives/Field.tsx';
import { keyAddress } from './key-address.ts';

interface WriteKeyProps {
  /** Absent for a new key. */
  readonly name?: Key;
  readonly detail?: KeyDetail | undefined;
  readonly onClose: () => void;
}

export function WriteKey({ name, detail, onClose }: WriteKeyProps) {
  const isNew = name === undefined;
  const [key, setKey] = useState(name ?? '');
  const [text, setText] = useState(() => JSON.stringify(detail?.value, undefined, 2) ?? '');
  const [seenEtag, setSeenEtag] = useState(detail?.etag);
  const siblings = detail?.siblings.length ?? 0;

  async function write(): Promise<string | undefined> {
    if (!isKey(key)) return `A key has 1 to ${KEY_LENGTH_MAX} characters.`;
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch {
      return 'The value is not JSON. Text needs quotes, as in "hello".';
    }
    const stored = await getKey(key);
    if (stored.ok && isNew) return `There is already a key ${key}.`;
    if (stored.ok && stored.value.etag !== seenEtag) {
      setSeenEtag(stored.value.etag);
      return 'This key was written while you were editing. Save again to replace that value too.';
    }
    const answer = await putKey(key, value);
    if (!answer.ok) return answer.problem.detail;
    if (isNew) navigate(keyAddress(key));
    else await askAgain();
    return undefined;
  }

  return (
    <ActionDialog
      title={isNew ? 'New key' : `Edit ${name}`}
      action="Save"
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
        hint={siblings > 1 ? `It replaces all ${siblings} concurrent values.` : undefined}
      />
    </ActionDialog>
  );
}
