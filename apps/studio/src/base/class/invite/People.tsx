/** The people of the class. Names stay hidden until asked for, since the screen may be the wall. */
import type { PersonSummary } from '@stormglass/contract';
import { containing } from '@stormglass/core';
import { useState } from 'react';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { TouchSelect } from '../../ui/TouchSelect.tsx';
import { useClass } from '../class-store.ts';
import { FormModal } from '../FormModal.tsx';
import { change } from './invite-store.ts';
import { roles, useIsOwner } from './roles.ts';
import styles from './InviteDialog.module.css';

function statusText({ status, step, awaySeconds = 0 }: PersonSummary): string {
  if (status === 'with') return 'with you';
  if (status === 'aside') return step === undefined ? 'looks around' : `looks around, step ${step}`;
  return awaySeconds < 60 ? 'away' : `away for ${Math.floor(awaySeconds / 60)} min`;
}

export function People({ people }: { readonly people: readonly PersonSummary[] }) {
  const ownId = useClass(({ me }) => me?.person);
  const [hasNames, setHasNames] = useState(false);
  const [search, setSearch] = useState('');
  const others = people.filter(({ id, role }) => id !== ownId && role !== 'owner');
  const matchesSearch = containing(search);
  const found = others.filter(({ name }) => matchesSearch(name));
  const count = (status: PersonSummary['status']) =>
    others.filter((person) => person.status === status).length;
  return (
    <section className={styles['people']} aria-label="Here now">
      <header>
        <h3>Here now</h3>
        {hasNames && (
          <input
            aria-label="Find a name"
            placeholder="Find a name"
            value={search}
            onChange={(event) => setSearch(event.currentTarget.value)}
          />
        )}
        <TouchButton onClick={() => setHasNames(!hasNames)}>
          {hasNames ? 'Hide names' : 'Show names'}
        </TouchButton>
      </header>
      {hasNames ? (
        <ul>
          {found.map((person) => (
            <Person key={person.id} person={person} />
          ))}
          {found.length === 0 && <li>Nobody.</li>}
        </ul>
      ) : (
        <ul className={styles['counts']}>
          <li>
            <b>{count('with')}</b> with you
          </li>
          <li>
            <b>{count('aside')}</b> looking around
          </li>
          <li>
            <b>{count('away')}</b> away
          </li>
        </ul>
      )}
    </section>
  );
}

function Person({ person }: { readonly person: PersonSummary }) {
  const { id, name } = person;
  const isOwner = useIsOwner();
  const [isRenaming, setRenaming] = useState(false);
  const isFixed = person.role === 'present' && !isOwner;
  const path = `/people/${id}`;
  return (
    <li>
      <span className="ellipsis" title={name}>
        {name}
      </span>
      <small>{statusText(person)}</small>
      <TouchSelect
        aria-label={`Role of ${name}`}
        value={person.role}
        disabled={isFixed}
        onChange={(event) => void change('PATCH', path, { role: event.currentTarget.value })}
      >
        {roles.map(({ role, title }) => (
          <option key={role} value={role} disabled={role === 'present' && !isOwner}>
            {title}
          </option>
        ))}
      </TouchSelect>
      <TouchButton
        variant="plain"
        aria-label={`Rename ${name}`}
        disabled={isFixed}
        onClick={() => setRenaming(true)}
      >
        Rename
      </TouchButton>
      <TouchButton
        variant="plain"
        data-danger
        aria-label={`Ask to leave: ${name}`}
        disabled={isFixed}
        onClick={() => change('DELETE', path)}
      >
        Ask to leave
      </TouchButton>
      {isRenaming && (
        <FormModal
          title="Rename"
          action="Save"
          onSubmit={(field) => change('PATCH', path, { name: field('name') })}
          onClose={() => setRenaming(false)}
        >
          <label>
            New name
            <input name="name" required maxLength={100} />
          </label>
        </FormModal>
      )}
    </li>
  );
}
