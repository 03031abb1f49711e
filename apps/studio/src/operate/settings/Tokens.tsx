/** The named tokens of the server. Only the dialog that makes one shows its secret. */
import { createToken, deleteToken, listTokens, orAbsent } from '@stormglass/client';
import {
  type TokenCreated,
  type TokenDetail,
  type TokenRole,
  tokenRoles,
} from '@stormglass/contract';
import { Plus } from 'lucide-react';
import { useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import { TOKEN_ROLE_TEXTS } from '../../base/text/token-roles.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { CreatedSecret } from './CreatedSecret.tsx';
import { Section } from './Section.tsx';
import { useChange } from './use-change.ts';
import { useAuth } from '../../base/backend/use-rights.ts';
import styles from './Settings.module.css';

const DAY_MS = 24 * 3_600_000;
const ROLES = tokenRoles.map((id) => ({ id, label: id, description: TOKEN_ROLE_TEXTS[id] }));
const LIVES = [
  { id: 'never', label: 'Never' },
  ...['1', '30', '365'].map((id) => ({ id, label: `In ${id} ${id === '1' ? 'day' : 'days'}` })),
];

function TokenFacts({
  token: { name, role, lastUsedAt, expiresAt },
}: {
  readonly token: TokenDetail;
}) {
  const now = nowOf(useBackend());
  const hasExpired = expiresAt !== undefined && Date.parse(expiresAt) <= Number(now);
  return (
    <div className={styles['facts']}>
      <strong className={styles['name']}>{name}</strong>
      <p>
        <code>{role}</code> ·{' '}
        {lastUsedAt === undefined ? 'never used' : `last used ${dateTimeText(lastUsedAt, now)}`}
      </p>
      {expiresAt !== undefined && (
        <p className={hasExpired ? styles['warning'] : undefined}>
          {hasExpired ? 'Expired' : 'Expires'} {dateTimeText(expiresAt, now)}
        </p>
      )}
    </div>
  );
}

interface NewTokenProps {
  readonly onCreated: (token: TokenCreated) => void;
  readonly onClose: () => void;
}

function NewToken({ onCreated, onClose }: NewTokenProps) {
  const backend = useBackend();
  const change = useChange();
  const [name, setName] = useState('');
  const [role, setRole] = useState<TokenRole>('read');
  const [days, setDays] = useState('never');
  async function create() {
    if (name.trim() === '') return 'Give the token a name.';
    const expiresAt =
      days === 'never'
        ? undefined
        : new Date(Number(nowOf(backend)) + Number(days) * DAY_MS).toISOString();
    const response = createToken(backend, { name, role, expiresAt });
    const refusal = await change(response);
    const result = await response;
    if (result.ok) onCreated(result.value);
    return refusal;
  }
  return (
    <ActionDialog title="New token" action="Create" perform={create} onClose={onClose}>
      <Field
        label="Name"
        autoFocus
        placeholder="Who will use it"
        maxLength={64}
        value={name}
        onChange={setName}
      />
      <Select label="Role" choices={ROLES} value={role} onChange={setRole} />
      <p>{TOKEN_ROLE_TEXTS[role]}</p>
      <Select label="Expires" choices={LIVES} value={days} onChange={setDays} />
    </ActionDialog>
  );
}

export function Tokens() {
  const backend = useBackend();
  const change = useChange();
  const { value: tokens, problem } = useRequest(['tokens'], () => listTokens(backend));
  // Only a server with a token has sign-ins that end.
  const hasToken = useAuth(({ person }) => person && typeof person.until === 'string');
  const [isAdding, setAdding] = useState(false);
  const [created, setCreated] = useState<TokenCreated>();
  const [deleting, setDeleting] = useState<string>();
  const rows = tokens?.map((token) => (
    <li key={token.name}>
      <TokenFacts token={token} />
      <Button
        size="small"
        aria-label={`Delete the token ${token.name}`}
        onPress={() => setDeleting(token.name)}
      >
        Delete
      </Button>
    </li>
  ));
  return (
    <>
      <Section
        title="Tokens"
        purpose="A named token lets a colleague or a program read, operate or deploy. Changes record its name."
        problem={problem}
        rows={rows}
        empty="No named tokens yet."
        footer={
          <Button data-testid="new-token" isDisabled={!hasToken} onPress={() => setAdding(true)}>
            <Plus size={16} aria-hidden />
            {hasToken === false
              ? 'For tokens, start the server with STORMGLASS_TOKEN'
              : 'New token'}
          </Button>
        }
      />
      {isAdding && <NewToken onCreated={setCreated} onClose={() => setAdding(false)} />}
      {!isAdding && created !== undefined && (
        <CreatedSecret
          title={`The token ${created.name} is ready`}
          secret={created.secret}
          onClose={() => setCreated(undefined)}
        >
          A person signs in with it. A command takes it from <code>STORMGLASS_TOKEN</code>.
        </CreatedSecret>
      )}
      {deleting !== undefined && (
        <ActionDialog
          title={`Delete the token ${deleting}?`}
          action="Delete token"
          variant="danger"
          perform={() => change(deleteToken(backend, deleting).then(orAbsent))}
          onClose={() => setDeleting(undefined)}
        >
          <p>It stops working immediately, and whoever has signed in with it is signed out.</p>
        </ActionDialog>
      )}
    </>
  );
}
