/** The secrets of the space, by name. The page never has a saved value. */
import { deleteSecret, listSecrets, orAbsent } from '@stormglass/client';
import type { SecretDetail } from '@stormglass/contract';
import { Plus } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { unreachableOf } from './hosts.ts';
import { SecretDialog } from './SecretDialog.tsx';
import { Section } from './Section.tsx';
import { useChange } from './use-change.ts';
import styles from './Settings.module.css';

/** `undefined` while they load. */
type Outbound = readonly string[] | undefined;

function SecretFacts({
  secret: { name, hosts, readable },
  outbound,
}: {
  readonly secret: SecretDetail;
  readonly outbound: Outbound;
}) {
  const destination =
    hosts.length === 0 ? 'Goes to no host: only for cloud.hmac' : `Goes to ${hosts.join(', ')}`;
  const unreachable = outbound === undefined ? [] : unreachableOf(hosts, outbound);
  return (
    <div className={styles['facts']}>
      <code className={styles['name']}>{name}</code>
      <p>{readable === true ? 'Readable: functions get the value itself' : destination}</p>
      {unreachable.length > 0 && (
        <p className={styles['warning']}>
          Missing among the outbound hosts: {unreachable.join(', ')}
        </p>
      )}
    </div>
  );
}

export function Secrets({ outbound }: { readonly outbound: Outbound }) {
  const backend = useBackend();
  const change = useChange();
  const showsActions = useShowsActions();
  const { value: secrets, problem } = useRequest(['secrets'], () => listSecrets(backend));
  const [editing, setEditing] = useState<SecretDetail | 'new'>();
  const [deleting, setDeleting] = useState<string>();
  const rows = secrets?.map((secret) => (
    <li key={secret.name}>
      <SecretFacts secret={secret} outbound={outbound} />
      {showsActions && (
        <div className={styles['actions']}>
          <Button
            size="small"
            aria-label={`Replace ${secret.name}`}
            needs="deploy"
            onPress={() => setEditing(secret)}
          >
            Replace
          </Button>
          <Button
            size="small"
            aria-label={`Delete ${secret.name}`}
            needs="deploy"
            onPress={() => setDeleting(secret.name)}
          >
            Delete
          </Button>
        </div>
      )}
    </li>
  ));
  return (
    <>
      <Section
        title="Secrets"
        purpose={
          <>
            <code>cloud.secret('NAME')</code> gives a function a placeholder. The server puts the
            value in its place on the way to the secret’s hosts.
          </>
        }
        problem={problem}
        rows={rows}
        empty="No secrets yet."
        footer={
          showsActions && (
            <Button data-testid="new-secret" needs="deploy" onPress={() => setEditing('new')}>
              <Plus size={16} aria-hidden />
              New secret
            </Button>
          )
        }
      />
      {editing !== undefined && (
        <SecretDialog
          secret={editing === 'new' ? undefined : editing}
          takenNames={secrets?.map(({ name }) => name) ?? []}
          onClose={() => setEditing(undefined)}
        />
      )}
      {deleting !== undefined && (
        <ActionDialog
          title={`Delete ${deleting}?`}
          action="Delete secret"
          variant="danger"
          perform={() => change(deleteSecret(backend, deleting).then(orAbsent))}
          onClose={() => setDeleting(undefined)}
        >
          <p>Requests that use it will fail. Its value cannot be restored.</p>
        </ActionDialog>
      )}
    </>
  );
}
