/** The dialog that stores a secret, or replaces one. */
import { putSecret } from '@stormglass/client';
import type { SecretDetail } from '@stormglass/contract';
import { NAME_PATTERN } from '@stormglass/core';
import { useId, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { hostsIn } from './hosts.ts';
import { useChange } from './use-change.ts';
import styles from './Settings.module.css';

interface SecretDialogProps {
  /** Absent for a new secret. */
  readonly secret: SecretDetail | undefined;
  readonly takenNames: readonly string[];
  readonly onClose: () => void;
}

export function SecretDialog({ secret, takenNames, onClose }: SecretDialogProps) {
  const backend = useBackend();
  const change = useChange();
  const hintId = useId();
  const isNew = secret === undefined;
  const [name, setName] = useState(secret?.name ?? '');
  const [value, setValue] = useState('');
  const [hosts, setHosts] = useState(secret?.hosts.join(', ') ?? '');
  const [isReadable, setReadable] = useState(secret?.readable === true);
  const [isShown, setShown] = useState(false);

  async function save() {
    if (!NAME_PATTERN.test(name))
      return 'A name starts with a letter or _ and has at most 64 letters, digits, _ and -.';
    if (isNew && takenNames.includes(name)) return `There is already a secret ${name}.`;
    if (value.trim() === '') return 'Enter the value.';
    const body = { value: value.trim(), hosts: hostsIn(hosts), readable: isReadable };
    return change(putSecret(backend, name, body));
  }

  return (
    <ActionDialog
      title={isNew ? 'New secret' : `Replace ${name}`}
      action="Save"
      perform={save}
      onClose={onClose}
    >
      {isNew ? (
        <Field
          label="Name"
          isMono
          autoFocus
          placeholder="PAY_KEY"
          value={name}
          onChange={setName}
        />
      ) : (
        <p>Enter the value even if you only change who gets it.</p>
      )}
      {/* A password field would drop a key's line breaks, and make the browser offer to keep it. */}
      <div className={styles['value']} data-shown={isShown}>
        <Field
          label="Value"
          isMono
          rows={2}
          autoFocus={!isNew}
          hint="The studio never shows it again."
          value={value}
          onChange={setValue}
        />
        <label className={styles['choice']}>
          <input
            type="checkbox"
            checked={isShown}
            onChange={({ target }) => setShown(target.checked)}
          />
          Show it
        </label>
      </div>
      <Field
        label="Hosts that may get it"
        isMono
        placeholder="api.pay.example"
        hint="Separated by commas. Leave it empty if the secret is only for cloud.hmac."
        value={hosts}
        onChange={setHosts}
      />
      <div className={styles['readable']}>
        <label className={styles['choice']}>
          <input
            type="checkbox"
            checked={isReadable}
            aria-describedby={hintId}
            onChange={({ target }) => setReadable(target.checked)}
          />
          Readable by functions
        </label>
        <p id={hintId}>
          For JWTs and AWS signatures. A function can then send it to any outbound host. Traces and
          logs mask it.
        </p>
      </div>
    </ActionDialog>
  );
}
